/** Descriptions of a run's events in Japanese, for screen readers and for manual actions. */
import { formatAction } from '../../../run/format-action.ts';
import type { UserAction } from '../../../run/index.ts';
import type { TranslatedWords } from '../en.ts';

export const run: TranslatedWords<'run'> = {
  byHand({ action, line, done }) {
    const own = `手動：${describeAction(action)}`;
    if (!done) return `${own}（できませんでした）`;
    // Omits the transcript's line if it only repeats the description of the action.
    return line === '' || line === formatAction(action) ? own : `${own}：${line}`;
  },
  update(update) {
    switch (update.kind) {
      case 'threw':
        return `${update.node} のコードが例外を投げ、ノードは停止しました。`;
      case 'crashed':
        return `${update.node} がクラッシュしました。`;
      case 'started':
        return `${update.node} が再び起動しました。`;
      case 'leads-no-longer':
        return update.cause
          ? `${update.cause.from} のターム ${update.cause.term} のほうが大きいので、${update.node} は退任しました。`
          : `${update.node} はリーダーを退任しました。`;
      case 'commits': {
        const { node, index, entry, majority } = update;
        const reason = majority ? `過半数（${majority.size} 台中 ${majority.count} 台以上）の保存を確認したので、` : '';
        return `${reason}${node} がエントリ ${index}（${entry}）をコミットしました。`;
      }
      default:
        return update satisfies never;
    }
  },
  upcoming(next) {
    switch (next.kind) {
      case 'message':
        return `${next.to} が ${next.from} からの ${next.message} を受け取る`;
      case 'timer':
        return `${next.node} の${timers[next.timer]}が切れる`;
      case 'boot':
        return 'ノードが起動する';
      case 'load':
        return 'コードが読み込まれる';
      case 'nothing':
        return '';
      default:
        return next satisfies never;
    }
  },
  neverReturned: 'ノードのコードが戻らなかったので、実行を停止しました。',
  stoppedBy: (broken) => `実行を止めました。${broken}`,
  saved: (ms) => `コードが保存されたので、同じ実行をそのコードでやり直しました（${ms} ms）。`,
};

type Fired = Extract<UserAction, { kind: 'fire' }>['timer'];

const timers: Record<Fired, string> = {
  election: '選挙タイムアウト',
  heartbeat: 'ハートビートのタイマー',
  confirm: 'リーダー確認のタイマー',
  snapshot: 'スナップショット作成のタイマー',
};

function describeAction(action: UserAction): string {
  switch (action.kind) {
    case 'crash':
      return `${action.node} をクラッシュ`;
    case 'restart':
      return `${action.node} を再起動`;
    case 'pause':
      return `${action.node} を一時停止`;
    case 'resume':
      return `${action.node} を再開`;
    case 'cut':
      return `${action.from} → ${action.to} を切断`;
    case 'join':
      return `${action.from} → ${action.to} を再接続`;
    case 'heal':
      return 'ネットワークを復旧';
    case 'drop':
      return `メッセージ ${action.id} を破棄`;
    case 'duplicate':
      return `メッセージ ${action.id} を複製`;
    case 'deliver':
      return `メッセージ ${action.id} を配達`;
    case 'hold':
      return `メッセージ ${action.id} を ${action.by} ms 遅延`;
    case 'fire':
      return `${action.node} の${timers[action.timer]}を発生`;
    case 'ask':
      return action.ask.kind === 'put'
        ? `${action.node} に ${action.ask.key}=${action.ask.value} の書き込みをリクエスト`
        : `${action.node} に ${action.ask.kind} をリクエスト`;
    default:
      return action satisfies never;
  }
}
