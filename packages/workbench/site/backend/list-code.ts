/** Provides the modules that the playground and the pictures run: the student's files, the references and the mutants. */
import { RestrictionError } from '@weekend/runner/isolation/problem-text';
import { callCompiler } from '../../app/compiler/client.ts';
import type { EditorStage } from '../../app/editor/data.ts';
import { type CodeVersions, findCodeVersions } from '../../server/code/code-versions.ts';
import type { InstrumentedCode, Module } from '../../server/http-types.ts';
import { loadData } from '../data.ts';
import { filesOf } from '../work/files.ts';
import { linkModules } from './link.ts';

let solutions: Module[] | undefined;

export async function listCode(): Promise<CodeVersions> {
  const [stages, others] = await Promise.all([loadData('stages'), linkSolutions()]);
  return findCodeVersions([...(await Promise.all(stages.map(studentModule))), ...others]);
}

export async function linkSolutions(): Promise<Module[]> {
  const [stages, { modules, files }] = await Promise.all([loadData('stages'), loadData('solutions')]);
  const imports = stages.flatMap((stage) => stage.imports);
  solutions ??= modules.map((module) => ({ ...module, url: linkModules(module.file, files, imports) }));
  return solutions;
}

export async function instrumentCode(name: string): Promise<InstrumentedCode> {
  const [stages, { instrument }] = await Promise.all([loadData('stages'), import('@weekend/runner/lines/instrument')]);
  const stage = stages.find((each) => each.name === name);
  if (!stage) return { url: '', sources: {} };
  const sources = filesOf(stage);
  return { url: linkModules(stage.file, await callCompiler('compile', sources), stage.imports, instrument), sources };
}

async function studentModule(stage: EditorStage): Promise<Module> {
  const { name, file, imports } = stage;
  const sources = filesOf(stage);
  const isWritten = sources[file] !== stage.stub;
  const module: Module = { stage: name, who: 'mine', name, file, isWritten };
  const files = isWritten ? await callCompiler('compile', sources) : { [file]: stage.compiledStub };
  try {
    return { ...module, url: linkModules(file, files, imports) };
  } catch (error) {
    if (!(error instanceof RestrictionError)) throw error;
    return { ...module, problem: { message: error.message, encoded: error.encoded, file, line: 1, column: 1 } };
  }
}
