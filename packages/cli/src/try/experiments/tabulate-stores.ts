/** The experiment of stage 02: the anomalies and the waiting times of the stores that are written. */
import type { Consistency } from '@weekend/consistency';
import { classifyStaleRead, compareStores, stores } from '@weekend/lessons/compare-stores';
import { storeConditions, storeTable } from '@weekend/lessons/scenes';
import { language } from '@weekend/messages/language';
import { t } from '@weekend/messages/t';
import { alignColumns, wrapText } from '@weekend/system/terminal/text';

export function* tabulateStores(stage: Consistency): Generator<string> {
  const columns = compareStores(stage);
  if (columns.length === 0) throw new Error(t('try-no-store'));
  const rows = storeTable(columns, language());
  const notes = [...storeConditions(columns, language()), t('try-stores')];
  const models = columns.map(({ store }) => classifyStaleRead(stage, store));
  if (models.some(Boolean)) {
    rows.push(['strongestModel', ...models.map((model) => String(model ?? '–'))]);
    notes.push(t('try-stores-model'));
  }
  const missing = stores.filter((name) => !columns.some(({ store }) => store === name));
  if (missing.length > 0) notes.push(t('try-stores-missing', { stores: missing.join(', ') }));
  yield* alignColumns(rows).map((line) => line.trimEnd());
  for (const note of notes) yield* ['', ...wrapText(note)];
}
