/** The texts of the mentor's page, in English and Japanese. */

const en = {
  language: 'en',
  title: 'Class progress',
  shared: 'Milestones with several students',
  rows: 'All students, by time on their milestone',
  disconnected: 'The board does not respond. Reconnecting …',
  empty: 'No student has joined yet.',
  count: 'Students: {count}',
  student: 'Student',
  milestone: 'Milestone',
  time: 'Time',
  lastReport: 'Last report',
  notStarted: 'Not started',
  noOpenMilestone: 'No open milestone',
  goingFurther: 'going further',
  furtherCount: '+{count} further',
  stuck: 'may need help',
  remove: 'Remove',
  removeStudent: 'Remove {name}',
  confirmRemove: 'Remove {name} from the board? They can join again.',
  minutes: '{minutes} min',
  hours: '{hours} h {minutes} min',
  ago: '{time} ago',
};

const ja: typeof en = {
  language: 'ja',
  title: 'クラスの進み具合',
  shared: '複数の学生が取り組んでいるマイルストーン',
  rows: '全員（経過時間の長い順）',
  disconnected: 'ボードが応答しません。再接続しています…',
  empty: '参加している学生はまだいません。',
  count: '学生：{count} 人',
  student: '学生',
  milestone: 'マイルストーン',
  time: '経過時間',
  lastReport: '最終更新',
  notStarted: '未着手',
  noOpenMilestone: '取り組み中のものはありません',
  goingFurther: '発展',
  furtherCount: '発展 +{count}',
  stuck: '要サポート',
  remove: '削除',
  removeStudent: '{name} を削除',
  confirmRemove: '{name} をボードから削除しますか？ 削除しても、また参加できます。',
  minutes: '{minutes} 分',
  hours: '{hours} 時間 {minutes} 分',
  ago: '{time}前',
};

export type PageLanguage = 'en' | 'ja';

export const pageTexts: Record<PageLanguage, typeof en> = { en, ja };
