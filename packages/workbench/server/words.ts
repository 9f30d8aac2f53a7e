/** The server's own messages in each language. Most other texts come from the command, already translated. */
import type { Language } from '@weekend/protocol/language';

const en = {
  language: 'en',
  building: 'building the pages (only the first time) …',
  buildingAgain: 'building the pages again, because they have changed …',
  mayNotWrite:
    'You have no write permission for packages/workbench, where the pages are stored. Ask the owner of this folder to open the workbench once.',
  inTheBook: 'Read more in the book: ',
  needsClone:
    'The commands in this chapter do not run on this site. They need a terminal and a clone of the repository.',
  internalError: 'an internal error occurred in the workbench',
  noSuch: (path: string) => `${path} does not exist`,
  noLanguage: 'the language does not exist',
  noStage: 'the stage does not exist',
  noMilestone: 'the milestone does not exist',
  noStory: 'the run of this failure is not available',
  grading: (stage: string) => `grading ${stage}`,
  cannotDo: (reason: string) => `Cannot do this: ${reason}`,
  cannotGrade: (reason: string) => `Cannot grade: ${reason}`,
  graderFailed: (why: string) => `the grader failed. This is not caused by your code: ${why}`,
  tooLong: 'the request is too long',
  noOrder: 'the cluster does not support this request',
  onlyLocalhost: (port: number) =>
    `The workbench runs code, so it accepts only the names localhost and 127.0.0.1. From another computer, forward its port (ssh -L ${port}:localhost:${port} HOST), and open the link that "weekend workbench" printed.`,
  openTheLink: 'Open the link from the terminal',
  notKnown:
    'Only the link in the terminal gives access to the workbench. Open the link that <code>weekend workbench</code> printed.',
};

export type ServerWords = typeof en;

const ja: ServerWords = {
  language: 'ja',
  building: 'ページを作っています。最初の一回だけです…',
  buildingAgain: 'ページが変わったので、作り直しています…',
  mayNotWrite:
    'ページを保存する packages/workbench への書き込み権限がありません。フォルダーの所有者に、ワークベンチを一度開いてもらってください。',
  inTheBook: '本で詳しく読む：',
  needsClone: 'この章のコマンドは、このサイトでは実行できません。ターミナルと、リポジトリのクローンが必要です。',
  internalError: 'ワークベンチで内部エラーが起きました',
  noSuch: (path) => `${path} は存在しません`,
  noLanguage: 'その言語はありません',
  noStage: 'そのステージはありません',
  noMilestone: 'そのマイルストーンはありません',
  noStory: 'この失敗の実行は再生できません',
  grading: (stage) => `${stage} を採点しています`,
  cannotDo: (reason) => `この操作はできません：${reason}`,
  cannotGrade: (reason) => `採点できません：${reason}`,
  graderFailed: (why) => `採点プログラムが失敗しました。あなたのコードが原因ではありません：${why}`,
  tooLong: 'リクエストが長すぎます',
  noOrder: 'クラスターはこのリクエストに対応していません',
  onlyLocalhost: (port) =>
    `ワークベンチはコードを実行するため、localhost と 127.0.0.1 の名前だけを受け付けます。別のコンピューターからは、ポートを転送して（ssh -L ${port}:localhost:${port} HOST）、"weekend workbench" が表示したリンクを開いてください。`,
  openTheLink: 'ターミナルのリンクを開いてください',
  notKnown:
    'ワークベンチは、ターミナルのリンクからだけ開けます。<code>weekend workbench</code> が表示したリンクを開いてください。',
};

/** Returns the messages in this language, or in English if none was chosen. */
export const wordsOf = (language: Language | undefined): ServerWords => (language === 'ja' ? ja : en);
