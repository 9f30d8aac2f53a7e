/** The button that skips an ending. */
import { endingName, isEnding, type NextStep } from '@weekend/workshop/next-step';
import type { FunctionComponent } from 'preact';
import type { StageCard } from '../../../server/http-types.ts';
import { words } from '../../messages/words.ts';
import { closeEnding } from '../progress.ts';

export const SkipEnding: FunctionComponent<{ next: NextStep<StageCard> }> = ({ next }) =>
  isEnding(next) ? (
    <button type="button" class="link" onClick={() => closeEnding(endingName(next), 'skip')}>
      {words.value.home.skip[next.kind]}
    </button>
  ) : null;
