/** The texts that only the static site has. */
import { computed, type ReadonlySignal } from '@preact/signals';
import { language } from '../app/messages/words.ts';

const en = {
  file: 'File',
  newFile: 'New file',
  askName: 'Name of the helper file, such as votes.ts:',
  badName: (name: string) => `Cannot create ${name}. Use letters, digits, - and _, and end the name with .ts.`,
  remove: 'Delete',
  askRemove: (name: string) => `Delete ${name}? You cannot undo this.`,
  download: 'Download all',
  upload: 'Upload',
  askReplace: (names: string) => `Replace your work in ${names}?`,
  uploaded: (names: string) => `Uploaded: ${names}`,
  notUploaded: (name: string) =>
    `Cannot upload ${name}. Expected source files in UTF-8 of at most 1 MB, or a zip with folders such as 03-election. Nothing was changed.`,
  saved: 'This browser saves each change. Ctrl+S or ⌘S grades it.',
  notSaved:
    "Your work is not saved, because the browser's storage is full or forbidden. Download it before you close this page.",
  loading: 'Loading the editor …',
  notLoaded: 'A part of the site did not load. Check your connection and reload the page.',
  noCluster: 'A real cluster needs Node.js',
  clusterSteps: 'Download your work on the page of a stage. Unpack the zip in your Raft Weekend folder, and run:',
};

const ja: typeof en = {
  file: 'ファイル',
  newFile: '新規ファイル',
  askName: '補助ファイルの名前（例：votes.ts）：',
  badName: (name) => `${name} は作成できません。英数字、-、_ を使い、名前の最後を .ts にしてください。`,
  remove: '削除',
  askRemove: (name) => `${name} を削除しますか？元には戻せません。`,
  download: 'すべてダウンロード',
  upload: 'アップロード',
  askReplace: (names) => `${names} の内容を置き換えますか？`,
  uploaded: (names) => `アップロードしました：${names}`,
  notUploaded: (name) =>
    `${name} はアップロードできません。1 MB 以下の UTF-8 のソースファイルか、03-election などのフォルダーを含む zip を選んでください。何も変更していません。`,
  saved: '変更はこのブラウザーに保存されます。Ctrl+S または ⌘S で採点します。',
  notSaved:
    'ブラウザーの保存領域がいっぱいか、使用が禁止されているため、保存できません。ページを閉じる前にダウンロードしてください。',
  loading: 'エディターを読み込んでいます…',
  notLoaded: 'サイトの一部を読み込めませんでした。接続を確認して、ページを再読み込みしてください。',
  noCluster: '本物のクラスターには Node.js が必要です',
  clusterSteps:
    'ステージのページでファイルをダウンロードし、Raft Weekend のフォルダーで zip を展開して、次を実行してください。',
};

export const texts: ReadonlySignal<typeof en> = computed(() => ({ en, ja })[language.value]);
