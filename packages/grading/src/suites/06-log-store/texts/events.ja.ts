/** Events of stage 06 in Japanese. */
import type { EventsTranslation } from '../../../texts/events.ts';
import type { events as en } from './events.en.ts';

export const events: EventsTranslation<typeof en> = {
  // Calls and their results
  'open-returns': '`open` がデータ {saved} を返します',
  'open-finds': '`open` が、`{path}` が {found} のデータを返します',
  'open-omits': '`open` が、`{path}` のないデータを返します',
  'open-rejects': '`open` が失敗します',
  'save-called': 'save {save}：テストが `save({changes})` を呼び出します',
  'save-resolves': 'save {save} が成功します',
  'save-rejects': 'save {save} が失敗します',
  'many-saves': 'さらに {count} 回の save が順番に成功します。最後は `save({last})` です',
  'close-called': 'テストが `close()` を呼び出します',
  'close-resolves': '`close()` が完了します',
  'arguments-changed': 'テストが、`save` に渡したオブジェクトを {changes} に変更します',
  'result-changed': 'テストがオブジェクト `saved` を変更します',

  // The store
  'writes-key': 'キー「{key}」を書き込みます',
  'overwrites-key': 'キー「{key}」を上書きします',
  'deletes-key': 'キー「{key}」を削除します',
  'key-changed': 'あなたのコードが{action}',
  'key-synced': 'あなたのコードが sync 付きで{action}',
  'key-unsynced': 'あなたのコードが{action}。この変更はまだ sync されていません',
  'sync-ends': 'sync が終わります。ここまでの書き込みはすべて永続化されました',
  'old-sync-ends': '先に始まった sync が終わります。永続化されたのはキー「{key}」までです',
  'batch-fails-full': 'ディスクが満杯なので、`store.batch` が失敗します。そのデータは途中で切れるか、残りません',
  'batch-fails': '`store.batch` がディスクのエラーで失敗します',
  'space-again': 'ディスクに空きができます',
  'disk-fails': 'これ以降、書き込みと sync はすべて失敗します',
  'reading-fails': '{count} 回目以降の読み込みで、ディスクがエラーを報告します',

  // Restarts and crashes
  restart: 'プロセスが再起動します',
  killed: 'プロセスが強制終了され、再起動します。sync していないデータもストアに残っています',
  'power-fails': '停電でプロセスがクラッシュします。sync 済みのデータだけが残ります',
  'nothing-lost': '停電でプロセスがクラッシュします。ここまでの書き込みはすべて残ります',
  'last-operation-lost': '停電でプロセスがクラッシュします。最後の書き込みが失われます',
  'last-operations-lost': '停電でプロセスがクラッシュします。最後の {count} 個の操作が失われます',
  'torn-empty': 'キー「{key}」の書き込み中にプロセスがクラッシュします。値は空文字列になります',
  'torn-value': 'キー「{key}」の書き込み中にプロセスがクラッシュします。値は {length} 文字目で切れます',
  'torn-with-nulls':
    'キー「{key}」の書き込み中にプロセスがクラッシュします。値の長さは同じですが、末尾がヌル文字になります',

  // Damage
  'key-removed': 'テストがストアからキー「{key}」を削除します',
  'value-emptied': 'テストがキー「{key}」の値を空文字列にします',
  'value-cut-off': 'テストがキー「{key}」の値を {length} 文字目で切ります',
  'value-zeroed': 'テストがキー「{key}」の値の後半をヌル文字で埋めます',
  'character-changed': 'テストがキー「{key}」の値の {place} 文字目を「{before}」から「{after}」に変えます',
  'characters-swapped': 'テストがキー「{key}」の値の {place} 文字目と {next} 文字目を入れ替えます',
};
