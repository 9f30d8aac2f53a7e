/** Finds the code blocks of a page, with their headings and outputs. */

export interface CodeBlock {
  /** The language after the backticks, such as `ts` or `mermaid`. */
  language: string;
  /** The reason why the tests skip this block. Written in the block's first line: "```sh not-run: continues until Ctrl-C". */
  notRun: string | undefined;
  code: string;
  /** The nearest heading above the block. */
  heading: string;
  /** The `text` or `json` block directly below this block, unless it is marked `not-run`. */
  output: string | undefined;
}

/** Matches a code block, even if it is indented. */
const codeBlockPattern = /^( *)```(\w+)(?: not-run: ([^\n]*))?\n(.*?)^\1```$/gms;

export function findCodeBlocks(markdown: string): CodeBlock[] {
  const matches = [...markdown.matchAll(codeBlockPattern)];
  return matches.map((match, index) => {
    const [whole, , language = '', notRun] = match;
    const next = matches[index + 1];
    const textUntilNextBlock = next && markdown.slice(match.index + whole.length, next.index);
    const hasOutput = (next?.[2] === 'text' || next?.[2] === 'json') && !next[3] && textUntilNextBlock?.trim() === '';
    return {
      language,
      notRun,
      code: codeOf(match),
      heading:
        markdown
          .slice(0, match.index)
          .match(/^#+ .*$/gm)
          ?.at(-1) ?? '',
      output: hasOutput ? codeOf(next) : undefined,
    };
  });
}

const codeOf = ([, indent = '', , , code = '']: RegExpExecArray): string =>
  code.replaceAll(new RegExp(`^${indent}`, 'gm'), '');
