/** Writes tables as CSV that Excel, LibreOffice and learning systems read. */
import { stringify } from 'csv-stringify/sync';

/** Without the byte-order mark, Excel reads `Müller` as `MÃ¼ller`. In many countries, it separates fields at `;`. */
export const csvText = (rows: readonly (readonly string[])[], delimiter: string = ','): string =>
  stringify(
    rows.map((row) => row.map(escapeFormula)),
    { bom: true, delimiter, record_delimiter: 'windows', quoted_match: /[;\t\r\n]/ },
  );

/** Matches a text that a spreadsheet would run as a formula. Japanese versions also accept full-width characters. */
const looksLikeFormula = /^\s*[=+\-@＝＋－＠]./su;

const isNumber = /^-?\d+([.,]\d+)?$/;

/** Adds an apostrophe before a formula. The library's option would also change negative numbers and Moodle's `-`. */
const escapeFormula = (text: string): string =>
  looksLikeFormula.test(text) && !isNumber.test(text) ? `'${text}` : text;
