/** Explains that a stage cannot use an API of Node, and what replaces it. */
import { problemText } from '../problem-text.ts';
export const explainMissingApi = (used: string): string => problemText('api', { used, advice: suggestApi(used) });

function suggestApi(used: string): string {
  if (/^process\.(exit|reallyExit|abort|kill|exitCode)$/.test(used)) return problemText('api-exit');
  if (/^(setTimeout|setInterval|setImmediate|clear\w+)$/.test(used)) return problemText('api-timer');
  if (/^(performance|Performance)/.test(used)) return problemText('api-clock');
  if (/^Temporal/.test(used)) return problemText('api-temporal');
  if (/^(crypto|Crypto)/.test(used)) return problemText('api-random');
  if (/^(fetch|WebSocket|BroadcastChannel)/.test(used)) return problemText('api-network');
  if (/^Proxy/.test(used)) return problemText('api-proxy');
  if (used === 'queueMicrotask') return problemText('api-microtask');
  return problemText('api-other');
}
