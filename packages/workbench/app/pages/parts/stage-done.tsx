/** Says that stage 99 is done, and offers its last step, which goes further. */
import type { FunctionComponent } from 'preact';
import type { StageCard } from '../../../server/http-types.ts';
import { words } from '../../messages/words.ts';
import { describeStep, linkToStep } from '../progress.ts';

export const StageDone: FunctionComponent<{ card: StageCard; isMain: boolean }> = ({ card, isMain }) => {
  const { grade } = words.value;
  const last = card.milestones.at(-1);
  const { title, href } =
    last && last.state !== 'passed'
      ? { title: grade.numberedTitle(card.steps?.length ?? 0, last.title), href: linkToStep(card, last.id) }
      : describeStep({ kind: 'done', ownRaft: card });
  return (
    <>
      <strong>✔ {grade.stageDone(card.number, true)}</strong>
      <a class={isMain ? 'button primary' : undefined} href={href}>
        {title}
      </a>
    </>
  );
};
