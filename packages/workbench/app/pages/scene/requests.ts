/** Lets the other parts of the step page play a film in the scene's place. */
import { type Signal, signal } from '@preact/signals';
import type { ShownScene } from '@weekend/lessons/scenes';
import { useEffect } from 'preact/hooks';
import { tab } from '../grade/marks.ts';

/** A scene that is not the step's own, such as the harm that `why` has found. */
export interface ExtraScene extends Pick<ShownScene, 'title' | 'text' | 'matters' | 'picture'> {
  /** `differs`: the run is right, but the student has predicted something else. */
  tone: 'works' | 'fails' | 'asking' | 'differs';
  /** The text of its button, beside "Your file" and "Goal". */
  label: string;
  /** Set while the student waits for the answer to a question. The film calls it at its deciding beat. */
  onDecided?: () => void;
  /** The only beat of the film to draw, because the later ones answer an open question. */
  onlyBeat?: number;
}

export const extraScene: Signal<ExtraScene | undefined> = signal(undefined);

/** While the step's question is open, the place shows only `extraScene`, because the other scenes show another situation. */
export const isQuestionOpen: Signal<boolean> = signal(false);

/** Whether the student has made a prediction, and the film has not reached the answer yet. */
export const isAnswerPlaying: Signal<boolean> = signal(false);

/** A new object for each request to play the first scene of the place from its start. */
export const playRequest: Signal<object | undefined> = signal(undefined);

/** Shows `scene` in the place while the calling component exists. */
export function useExtraScene(scene: ExtraScene | undefined): void {
  useEffect(() => {
    if (!scene) return undefined;
    extraScene.value = scene;
    return () => {
      if (extraScene.peek() === scene) extraScene.value = undefined;
    };
  }, [scene?.picture, scene?.title, scene?.text]);
}

/** Unfolds the place, or opens its tab on a narrow screen, and plays its first scene from the start. */
export function playScene(): void {
  playRequest.value = {};
  tab.value = 'film';
}
