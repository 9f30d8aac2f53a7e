/** The border between the picture and the student's file. The mouse and the arrow keys move it. */
import { type Signal, signal, useSignal } from '@preact/signals';
import type { FunctionComponent } from 'preact';
import { useEffect, useRef } from 'preact/hooks';
import { words } from '../../messages/words.ts';
import { readPreference, savePreference } from '../../preferences.ts';

/** The heights of a picture with its caption, in pixels. */
const [minHeight, fullHeight] = [130, 290];

/** The pixels of the window that the bars and 16 lines of code need, and those that the bars and 4 lines need. */
const [comfortableRest, minRest] = [420, 220];

/** A lower picture scales the labels of a film to less than 70 %. */
const readableHeight = 215;

/** The bar below the editor that names a call of the failure. The picture of a failure scrolls, so it gives up this room. */
const callBarHeight = 33;

/** A window that has no room for both a readable film and the code. A narrow window shows them in separate tabs. */
const lowWindow = '(min-width: 900px) and (max-height: 599px)';

const heightKey = 'weekend-scene-height';
const chosenHeight: Signal<number> = signal(Number(readPreference(heightKey)));

const maxHeight = (): number => Math.max(minHeight, innerHeight - minRest);
const limit = (height: number): number => Math.round(Math.max(minHeight, Math.min(height, maxHeight())));

export const isWindowLow = (): boolean => matchMedia(lowWindow).matches;

/** Returns the picture's maximum height: the one that the student has chosen, or else one that leaves enough room for the code. */
export function usePictureHeight(showsFailure: boolean): number {
  const windowSize = useSignal({ innerWidth, innerHeight });
  useEffect(() => {
    const onResize = (): object => (windowSize.value = { innerWidth, innerHeight });
    addEventListener('resize', onResize);
    return () => removeEventListener('resize', onResize);
  }, []);
  const room = Math.max(windowSize.value.innerHeight - comfortableRest, readableHeight);
  return limit(chosenHeight.value || Math.min(fullHeight, showsFailure ? room - callBarHeight : room));
}

export const Divider: FunctionComponent<{ height: number }> = ({ height }) => {
  const offset = useRef(0);
  const resize = (to: number): void => {
    chosenHeight.value = limit(to);
    savePreference(heightKey, `${chosenHeight.value}`);
  };
  const onKeyDown = (event: KeyboardEvent): void => {
    const to = { ArrowUp: height + 20, ArrowDown: height - 20, Home: minHeight, End: maxHeight() }[event.key];
    if (to === undefined) return;
    event.preventDefault();
    resize(to);
  };
  return (
    <hr
      class="divider"
      tabIndex={0}
      aria-label={words.value.grade.film.resize}
      aria-valuemin={minHeight}
      aria-valuemax={maxHeight()}
      aria-valuenow={height}
      onKeyDown={onKeyDown}
      onPointerDown={({ currentTarget, pointerId, clientY }) => {
        currentTarget.setPointerCapture(pointerId);
        offset.current = clientY + height;
      }}
      onPointerMove={({ currentTarget, pointerId, clientY }) => {
        if (currentTarget.hasPointerCapture(pointerId)) resize(offset.current - clientY);
      }}
    />
  );
};
