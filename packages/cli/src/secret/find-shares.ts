/** Finds shares in text as people have it: our share files, Vault's output in any format, and mails. */
import { stripVTControlCharacters } from 'node:util';
import { decodeUnicode } from '@weekend/workshop/loader/decode-unicode';
import { headerPattern, type ParsedShare, parseShare } from './share-file.ts';

const base64 = '[A-Za-z0-9+/]';

const patterns = new RegExp(
  [
    headerPattern,
    String.raw`Key \d+:\s*(?<labelled>${base64}{3,}={0,2})`,
    `^(?<alone>${base64}{3,}={0,2})$`,
    // Vault's keys have 33 bytes, so they can also be recognized in JSON or in a sentence.
    String.raw`(?<![\w+/.-])(?<inText>${base64}{44}|[0-9a-fA-F]{66})(?![\w+/=@-])`,
  ].join('|'),
  'gm',
);

/** A shorter line without a label can be an ordinary word, such as the name below a mail. */
const maxWordLength = 16;

/** Returns the shares in a file, and the threshold if the file states it. */
export function findShares(file: Buffer): { shares: ParsedShare[]; threshold: number | undefined } {
  const text = plainText(file);
  const found: (ParsedShare & { mayBeWord: boolean })[] = [];
  const seen = new Set<string>();
  let header: Record<string, string> | undefined;
  for (const { groups = {} } of text.matchAll(patterns)) {
    const encoded = groups.labelled ?? groups.alone ?? groups.inText;
    if (encoded === undefined) {
      header = groups;
      continue;
    }
    const parsed = parseShare(encoded, header);
    // Vault's JSON contains each key twice: in base64 and in hex.
    const isRepeated = groups.inText !== undefined && seen.has(String(parsed.share));
    const mayBeWord = !header && groups.alone !== undefined && encoded.length <= maxWordLength;
    if (!isRepeated) found.push({ ...parsed, mayBeWord });
    seen.add(String(parsed.share));
    header = undefined;
  }
  const length = found.find(({ mayBeWord }) => !mayBeWord)?.share.length;
  const shares = found.filter(({ share, mayBeWord }) => !mayBeWord || share.length === (length ?? share.length));
  return { shares, threshold: thresholdIn(text) };
}

function thresholdIn(text: string): number | undefined {
  const statements = text.matchAll(/(?:key\s+threshold\s+of|_threshold"?:)\s*(\d+)|Any\s+(\d+)\s+shares\s+recover/g);
  // Vault's JSON also has the threshold 0 or 1 for the kind of keys that it does not use.
  return [...statements].map(([, vault, ours]) => Number(vault ?? ours)).find((threshold) => threshold > 1);
}

/** Removes everything that terminals, editors and mail programs add to a text. */
function plainText(file: Buffer): string {
  const text = stripVTControlCharacters(decodeUnicode(file)).replaceAll(/\r\n?/g, '\n');
  const decoded = /: quoted-printable/i.test(text) ? text.replaceAll('=\n', '').replaceAll('=3D', '=') : text;
  const technicalMailHeaders = /^(DKIM|ARC|X|Message)-[\w-]+:.*(\n[ \t].*)*/gim;
  return decoded
    .replaceAll(technicalMailHeaders, '')
    .split('\n')
    .map((line) => line.replace(/^[>\s]+/, '').trimEnd())
    .join('\n');
}
