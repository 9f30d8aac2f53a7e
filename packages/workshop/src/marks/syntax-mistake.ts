/** Explains a syntax error in `course.yaml`. The library names the place where it gave up, in the terms of YAML's specification. */
import { t } from '@weekend/messages/t';
import { type Document, isCollection, isScalar, visit, type YAMLError } from 'yaml';

/** Returns the cause, and its offset in the text. */
export function explainSyntaxError(
  { code, pos: [offset] }: YAMLError,
  document: Document,
  text: string,
): { offset: number; why: string } {
  if (code === 'TAB_AS_INDENT') return { offset, why: t('course-tab') };
  if (code === 'DUPLICATE_KEY') return { offset, why: t('course-same-key') };
  if (code === 'MULTIPLE_DOCS') return { offset, why: t('course-two-documents') };
  const open = findUnclosed(document, text);
  if (open !== undefined) return { offset: open, why: t('course-not-closed', { sign: text.charAt(open) }) };
  // A line that is indented too far continues the value above it, up to its own colon.
  if (code === 'BLOCK_AS_IMPLICIT_KEY')
    return { offset: offset + text.slice(offset).search(/:(\s|$)/), why: t('course-nested-key') };
  return { offset, why: t('course-syntax') };
}

const closingSigns: Readonly<Record<string, string>> = { '"': '"', "'": "'", '[': ']', '{': '}' };

/** Returns the offset of the last quote or bracket that is not closed. */
function findUnclosed(document: Document, text: string): number | undefined {
  let offset: number | undefined;
  visit(document, (_, node) => {
    if (!(isScalar(node) || (isCollection(node) && node.flow)) || !node.range) return;
    const source = text.slice(node.range[0], node.range[1]);
    if (!source.endsWith(closingSigns[source.charAt(0)] ?? '')) offset = node.range[0];
  });
  return offset;
}
