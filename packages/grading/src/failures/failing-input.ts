/** The data of a picture of a failure. */

/** The input with which a milestone has failed, in a stage without messages. */
export type FailingInput =
  | { kind: 'timeline'; subject: 'task' | 'worker' | 'operation'; bars: readonly Bar[] }
  /** `sides` has one item for each line of the story. */
  | { kind: 'records'; sides: readonly Side[] }
  | { kind: 'points'; points: readonly Point[] }
  | { kind: 'machines'; rows: readonly Resources[]; call: string };

export interface Bar {
  label: string;
  from: number;
  /** Missing if the bar has not ended. */
  to?: number;
  fails?: boolean;
  /** Whether the failure's message names this bar. */
  isMarked?: boolean;
}

export type Side = 'caller' | 'disk' | 'between';

export interface Point {
  x: number;
  y: number;
  role: 'start' | 'other' | 'share' | 'expected' | 'found';
}

/** The CPU and the memory that a task needs, or that are free on a machine. Only a machine has `totals`. */
export interface Resources {
  id: string;
  amounts: readonly number[];
  totals?: readonly number[];
  note: string;
  isMarked: boolean;
}
