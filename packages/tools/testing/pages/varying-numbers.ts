/** Finds the numbers in a page's output that differ between runs. All other numbers must equal those of the real output. */

export const numberPattern = /\d+(?:[.,]\d+)*/g;

/** Replaces a number that may have any value. */
export const anyNumber = '№';

/** Each number within a match may vary. */
const varyingParts: readonly RegExp[] = [
  // A row of `cluster status`: its term, its commit index, and the connections at that moment.
  /^ *n(ode)?\d+ +(leader|follower|candidate|learner|リーダー|フォロワー|候補者) .*/gm,
  // Each run elects another leader, and uses free ports.
  /(?<![a-z])n(ode)?\d+/g,
  /(?<=(127\.0\.0\.1|localhost):)\d+/g,
  // Measured times.
  /\d[\d.,]*\s*(m?s\b|秒)/g,
  /\d\d:\d\d:[\d.]+/g,
  // In a real cluster, each further election raises the term and adds an entry. The terms in a grade never vary.
  /(\bterm=|field="term"\}|last\s+term:|is\s+leader\s+in\s+term)\s*\d+/g,
  /(\bindex=|log\s+index:|X-Consul-Index:|"(Create|Modify)Index":)\s*\d+/g,
];

const maskAllNumbers = (text: string): string => text.replaceAll(numberPattern, anyNumber);

export const maskVaryingNumbers = (text: string): string =>
  varyingParts.reduce((masked, part) => masked.replaceAll(part, maskAllNumbers), text);
