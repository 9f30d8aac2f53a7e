/** Reads CSV files of learning systems and spreadsheets: with quotes, in any encoding, separated by `,`, `;` or tabs. */
import { parse } from 'csv-parse/sync';
import { decodeText } from '../collect/decode-text.ts';

export function parseCsv(bytes: Buffer): string[][] {
  const text = decodeText(bytes);
  const firstLine = text.split(/\r?\n/, 1)[0] ?? '';
  const separator = [',', ';', '\t'].sort((a, b) => firstLine.split(b).length - firstLine.split(a).length)[0] as string;
  return parse(text, { delimiter: separator, relax_column_count: true, skip_records_with_empty_values: true });
}
