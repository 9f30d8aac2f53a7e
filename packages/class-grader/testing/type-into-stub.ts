/** Creates the file of a student who types code into the stub, and keeps its comments and unwritten functions. */
import { parseSource } from '@weekend/workshop/parse-source';
import type { Stage } from '@weekend/workshop/stages';
import { workspacePaths } from '@weekend/workshop/workspace/workspace-paths';

/** Matches a method of the stage's object. A checkpoint has arrow functions in place of the unwritten methods. */
const method = /^ {2}(?:async )?(\w+)[(<][^;]*?\{\n.*?^ {2}\},$/gms;

/** Returns the stub with the written methods and the helpers of a checkpoint. */
export function typeIntoStub(stage: Stage, checkpoint: string): string {
  const [stub, typed] = [splitFile(workspacePaths.originalStub(stage)), splitFile(checkpoint)];
  const methods = new Map([...typed.object.matchAll(method)].map(([code, name]) => [name, code]));
  const text = typed.before + stub.object.replaceAll(method, (code, name) => methods.get(name) ?? code) + typed.after;
  if (methods.size === 0 || !parseSource(text))
    throw new Error(`Cannot type a checkpoint into the stub of ${stage.name}.`);
  return text;
}

function splitFile(text: string): Record<'before' | 'object' | 'after', string> {
  const [before = '', object = '', after = ''] = text.split(/(^export const .*?^\};)/ms);
  return { before, object, after };
}
