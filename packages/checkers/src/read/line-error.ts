/** Returns an error about one line of a history file. `problem` has no full stop at the end. */
import { texts } from '../texts/texts.ts';

export const lineError = (line: number, problem: string): SyntaxError => new SyntaxError(texts.inLine(line, problem));
