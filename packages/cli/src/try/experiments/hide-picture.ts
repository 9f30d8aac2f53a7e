/** The experiment of stage 11: splits a picture, and draws what one, two and three shares show of it. */
import { t } from '@weekend/messages/t';
import type { Byte, SecretSharing } from '@weekend/secret-sharing';
import { Random } from '@weekend/simulator';
import { displayWidth } from '@weekend/system/terminal/text';

const picture = [' ####           ', '##  ##          ', '##  ############', '##  ##     ## ##', ' ####      ## ##'];
const width = 16;
const shades = ' ░▒█';

/** Each character is one byte. */
const secret = [...picture.join('')].map((character) => (character === '#' ? 255 : 0));

export function* hidePicture(stage: Pick<SecretSharing, 'split' | 'combine'>): Generator<string> {
  const random = new Random(1, 'picture');
  const randomBytes = Array.from({ length: 2 * secret.length }, () => random.below(256));
  const shares = stage.split([...secret], 5, 3, randomBytes);
  const one = shares[0]?.slice(0, -1) ?? [];
  const [two, three] = [stage.combine(shares.slice(0, 2)), stage.combine(shares.slice(2))];
  const titles = [t('try-picture-secret'), t('try-picture-one'), t('try-picture-two'), t('try-picture-three')];
  yield t('try-picture');
  yield '';
  yield formatRow(titles);
  for (const row of picture.keys()) yield formatRow([secret, one, two, three].map((bytes) => drawRow(bytes, row)));
  yield '';
  if (`${three}` !== `${secret}`) throw new Error(t('try-picture-lost'));
  if (![one, two].every(looksLikeNoise)) throw new Error(t('try-picture-leaks'));
  yield t('try-picture-hidden');
}

/** Noise of this length has about 70 different bytes. It shows all shades, both on the key and on its background. */
function looksLikeNoise(bytes: readonly Byte[]): boolean {
  const combinations = new Set(secret.map((original, i) => `${original} ${(bytes[i] ?? 0) >> 6}`));
  return new Set(bytes).size >= secret.length / 2 && combinations.size === 2 * shades.length;
}

const drawRow = (bytes: readonly Byte[], row: number): string =>
  bytes
    .slice(row * width, (row + 1) * width)
    .map((byte) => shades.charAt(byte >> 6))
    .join('');

const formatRow = (cells: readonly string[]): string =>
  cells
    .map((cell) => `  ${cell}${' '.repeat(Math.max(0, width - displayWidth(cell)))}`)
    .join(' ')
    .trimEnd();
