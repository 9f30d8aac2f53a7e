/** The button that skips an ending, and the link that skips the steps before Vault. */
import { endingName, isEnding, type NextStep } from '@weekend/workshop/student/next-step';
import type { FunctionComponent } from 'preact';
import type { StageCard } from '../../../server/http-types.ts';
import { words } from '../../messages/words.ts';
import { closeEnding, linkToVault } from '../progress.ts';

export const SkipEnding: FunctionComponent<{ next: NextStep<StageCard> }> = ({ next }) =>
  next.kind === 'vault' && next.store ? (
    <>
      <a href={linkToVault()}>{words.value.home.skip.store}</a>
      <SkipButton next={next} />
    </>
  ) : (
    <SkipButton next={next} />
  );

const SkipButton: FunctionComponent<{ next: NextStep<StageCard> }> = ({ next }) =>
  isEnding(next) ? (
    <button type="button" class="link" onClick={() => closeEnding(endingName(next), 'skip')}>
      {words.value.home.skip[next.kind]}
    </button>
  ) : null;
