/**
 * A scene is one stored run of a step, played with the student's file. Before the step, it shows what the file cannot do yet.
 * After the step, the same run shows the file doing it. A scene never decides a grade.
 */
import type { Stages } from '@weekend/raft';
import type { Picture } from './picture.ts';

export type { Picture };

/** The scenes of a stage, by the first milestone of their step. */
export type Scenes<Stage> = Readonly<Record<string, Scene<Stage>>>;

export interface Scene<Stage> {
  /** The functions that this step begins. They do nothing until they are written. The reference stands in for the others. */
  begins?: readonly (keyof Stage & string)[];
  /** Whether a student can skip the steps before. Such a scene is always current, and nothing stands in for unwritten functions. */
  isOptional?: boolean;
  /** Returns undefined if the run can show nothing. `loadRaft` returns the references of stages 03 to 05. */
  play(
    stage: Stage,
    loadRaft: () => Promise<Stages>,
    reference: Stage,
  ): SceneRun | undefined | Promise<SceneRun | undefined>;
}

export interface SceneRun {
  /**
   * The id of the text that describes the run. `after` means that the file does what the step promises. `other` means that no
   * text fits the film, so only its captions describe it.
   */
  outcome: string;
  /** The values of the text's placeholders. */
  values?: Readonly<Record<string, string | number>>;
  picture?: Picture;
}

/** A scene after its run, as plain data. */
export interface PlayedScene extends SceneRun {
  milestone: string;
  /** The unwritten functions for which the reference solution ran. */
  standIns: string[];
  /** Whether the reference solution of another stage ran. */
  usesOtherStages: boolean;
}

/** Returns the `milestone` of the played scene that answers a step's question. The step's own scene has the plain id. */
export const answerId = (milestone: string): string => `${milestone}/answer`;
