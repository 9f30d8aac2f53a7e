/** The configuration of a sandbox, passed as JSON on its command line. */
export interface SandboxConfig {
  /** The stage's name. */
  stage: string;
  /** The absolute path of the submission as the sandbox sees it, with links resolved. */
  file: string;
  /** The packages that the submission may import. */
  imports: readonly string[];
  /** The functions that the submission must export. */
  handlers: readonly string[];
  /** Whether the functions may return promises. */
  async?: true | undefined;
  /** Whether the files are instrumented copies, which record the lines that run. */
  recordsLines?: true | undefined;
  /** The pipes to the judge, as paths or file descriptors. */
  line: { questions: string; answers: string } | { questions: number; answers: number };
}
