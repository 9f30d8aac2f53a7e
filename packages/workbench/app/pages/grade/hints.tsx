/** The hints of a milestone, shown one at a time. The comparison with the solution, or the site's offer to skip, follows the last hint. */
import { signal, useSignal } from '@preact/signals';
import type { ComponentChildren } from 'preact';
import { useEffect } from 'preact/hooks';
import type { Hints as ShownHints } from '../../../server/http-types.ts';
import { announce } from '../../announce.tsx';
import { language, words } from '../../messages/words.ts';
import { Alert } from '../parts/alert.tsx';
import { InlineCode } from '../parts/inline-code.tsx';
import { SkipStage } from '../parts/skip-stage.tsx';
import { progressVersion } from '../progress.ts';
import { getJson, isAnswer, post } from '../server.ts';
import { Comparison } from './comparison.tsx';
import { shown } from './grades.ts';

/** The hints that the student has opened, by stage, milestone and first hint. */
const shownHints = signal<Readonly<Record<string, ShownHints>>>({});

interface HintsProps {
  stage: string;
  milestone: string;
  title: string;
  /** The first hint of the current failure. When it changes, the hints start again. */
  first: string | undefined;
  /** More buttons. */
  children?: ComponentChildren;
}

export const Hints = ({ stage, milestone, title, first, children }: HintsProps) => {
  const path = `${stage}/${milestone}`;
  const key = `${path}/${first}`;
  const now = shownHints.value[key];
  const error = useSignal('');
  const w = words.value.grade;
  const left = now ? now.most - now.hints.length : undefined;
  const label = left === undefined ? w.showHint : w.oneMore(left);
  // The server chooses hints for the mistake in the last finished grade. During a grade, that can be another mistake.
  const isGrading = shown.value[stage]?.running === true;
  useEffect(() => {
    // If this request fails, the button still shows the opened hints together with the next one.
    if (!isGrading)
      getJson<ShownHints>(`/api/hint/${path}`).then(
        (given) => show(key, given),
        () => {},
      );
  }, [key, isGrading, language.value, progressVersion.value]);
  return (
    <div class="hints">
      {now && (
        <ol class="bare-list" aria-label={w.hintsFor(title)} lang={now.language}>
          {now.hints.map((text, i) => (
            <li key={text} class="hint">
              <strong>{w.hint(i + 1)}</strong> <InlineCode text={text} />
            </li>
          ))}
        </ol>
      )}
      <div class="row">
        {left === 0 ? (
          now?.hasReference && <Comparison stage={stage} milestone={milestone} />
        ) : (
          <button
            type="button"
            disabled={isGrading}
            onClick={async ({ currentTarget }) => (error.value = await oneMore(path, key, currentTarget.parentElement))}
          >
            {isGrading ? w.hintsAfterGrade : label}
          </button>
        )}
        {left === 0 && <SkipStage look="button" />}
        {children}
      </div>
      {error.value && <Alert text={error.value} />}
    </div>
  );
};

function show(key: string, given: ShownHints): void {
  if (given.hints.length >= (shownHints.value[key]?.hints.length ?? 1))
    shownHints.value = { ...shownHints.value, [key]: given };
}

/** Shows the next hint. Returns the reason for a failure, or an empty text. */
async function oneMore(path: string, key: string, row: Element | null): Promise<string> {
  const given = await post<ShownHints>(`/api/hint/${path}`);
  if (isAnswer(given)) return given.message;
  show(key, given);
  announce(given.hints.at(-1) ?? '');
  // The last hint can push the offer below it out of view.
  if (given.hints.length === given.most) requestAnimationFrame(() => row?.scrollIntoView({ block: 'nearest' }));
  return '';
}
