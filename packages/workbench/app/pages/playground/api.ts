/** The playground's requests to the server, one function per endpoint. */
import { getJson, listen } from '../server.ts';

/** The stages that form a Raft node, in their order. */
type StageName = 'election' | 'log-replication' | 'kv-store';

/**
 * For each stage, the URLs of the modules that can run there. Each URL contains a hash, and is empty if the module cannot be
 * loaded. `isWritten`: whether the student has begun the stage.
 */
type CodeList = Record<StageName, { mine: string; isWritten: boolean; reference: string; mutants: readonly string[] }>;

/** The reason why a student's file cannot be loaded, for example a compiler error. */
interface CodeTrouble {
  stage: string;
  message: string;
  encoded?: string;
  file: string;
  line: number;
  column: number;
}

export interface Code {
  list: CodeList;
  troubles: readonly CodeTrouble[];
}

export const fetchCode = (): Promise<Code> => getJson<Code>('/api/code');

/**
 * Calls `listener` with the current code, and again after each saved change. Returns a function that removes the
 * listener.
 */
export const onCodeChange = (listener: (code: Code) => void): (() => void) =>
  listen<{ code: Code }>('/api/events', { code: listener }, () => {});
