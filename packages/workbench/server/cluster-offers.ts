/** What the Cluster page offers, and what the user chooses. Contains only types. */

export interface ScenarioCard {
  name: string;
  summary: string;
}

/** The user's choices for a new cluster. */
export interface StartOptions {
  nodes: number;
  runtime: 'process' | 'docker';
  /** `own-raft`: the student's file of stage 99. `running`, only for a scenario: the file of `--protocol` that the page shows. */
  lineup: 'mine' | 'reference' | 'own-raft' | 'running';
}

/** Code that the page offers, and the names of the scenarios that it can run. */
export interface CodeChoice {
  lineup: StartOptions['lineup'];
  /** Changes when the student edits one of its files. */
  id: string;
  scenarios: readonly string[];
}
