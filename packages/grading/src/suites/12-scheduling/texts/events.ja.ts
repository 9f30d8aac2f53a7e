/** The events of stage 12 as sentences, in Japanese. */
import type { EventsTranslation } from '../../../texts/events.ts';
import type { events as en } from './events.en.ts';

export const events: EventsTranslation<typeof en> = {
  'size-of-one-cpu': 'CPU 1 個とメモリー {memory} GB',
  'size-of-cpus': 'CPU {cpu} 個とメモリー {memory} GB',
  'machine-has': 'マシン {id} の空きは {size} です。',
  'task-needs': 'タスク {id} には、{size} が必要です。',
  'task-uses': 'タスク {id} は {machine} で動いていて、{size} を使います。',
  'task-priority': '優先度は {priority} です。',
  'placement-of': '{machine} 上の {task}',
  'scheduler-called': 'テストが {args} で `{call}` を呼びます。',
  'scheduler-returns': '`{call}` は {result} を返します。',
  'reservations-left': '`nextTask` は {result} を返します。残った予約は {left} です。',
  'task-requested': '`nextTask` がジョブ {job} の `requestTask` を呼び、{result} を受け取ります。',
};
