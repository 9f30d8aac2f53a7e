/** Events of stage 06 in Japanese. */
import type { EventsTranslation } from '../../texts/events.ts';
import type { events as en } from './events.en.ts';

export const events: EventsTranslation<typeof en> = {
  // The process
  restart: 'プロセスが再起動します',
  killed: 'プロセスが強制終了され、再起動します。同期していないデータもストアに残っています',
  'second-log': '別のストアで 2 つ目のログを開きます',
  'first-log-again': '1 つ目のログを開き直します',
  'second-log-again': '2 つ目のログを開き直します',

  // The caller
  'many-saves': 'さらに {count} 回の save が、1 つずつ順番に成功します',
  'arguments-changed': '呼び出し元は、上の `save` を呼んだ直後に、渡したオブジェクトを変更していました',
  'result-changed': '呼び出し元が、`open` の返したオブジェクトを変更します',

  // The disk
  'space-again': 'ディスクに空きができます',
  'disk-fails': 'これ以降、書き込みはすべて失敗します',
  'reading-fails':
    'プロセスが再起動します。ディスクは値を {count} 個読み込めますが、その後の読み込みはすべて失敗します',

  // A power failure
  'power-fails': '停電が起き、同期していないデータがすべて失われます',
  'power-fails-again': 'もう一度停電が起き、同期していないデータがすべて失われます',
  'nothing-lost': '停電が起きますが、失われる操作はありません',
  'last-operation-lost': '停電が起き、最後の操作が失われます',
  'last-operations-lost': '停電が起き、最後の {count} 個の操作が失われます',
  'torn-value': '{key} の書き込み中に停電が起きます。値は {value} になりました',

  // Damage
  'key-removed': 'ストアから {key} がなくなります',
  'value-cut-off': '{key} の値が {length} 文字目で切れます',
  'value-zeroed': '{key} の値の {length} 文字目より後が、ゼロで上書きされます',
  'character-changed': '{key} の {place} 文字目が {before} から {after} に変わります',
  'characters-swapped': '{key} の {place} 文字目と {next} 文字目が入れ替わります',
};
