/** Parses the numbers of a command line. */
import { t } from '@weekend/messages/t';
import { InvalidArgumentError } from 'commander';

/** Parses the number after `--seed`. */
export function parseWholeNumber(text: string): number {
  return numberFrom(text, 0);
}

/** Parses the number after `--seeds`. */
export function parsePositiveNumber(text: string): number {
  return numberFrom(text, 1);
}

const most = 2 ** 32 - 1;

function numberFrom(text: string, min: number): number {
  const number = Number(text);
  if (/^\d+$/.test(text) && number >= min && number <= most) return number;
  throw new InvalidArgumentError(t('expected-whole-number', { least: min, most }));
}
