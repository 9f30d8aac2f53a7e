/** Shows what the student's code has printed. The failing run stays beside it, so that the student can select an event. */
import type { FunctionComponent } from 'preact';
import type { WireFailure } from '../../../server/http-types.ts';
import { words } from '../../messages/words.ts';
import { Scroller } from '../../scroller.tsx';
import { FailurePicture, type PictureProps } from '../grade/failure-picture.tsx';
import { callsOf } from '../grade/marks.ts';

interface OutputProps extends Omit<PictureProps, 'failure'> {
  failure: WireFailure | undefined;
  /** The output of all tests. It appears if the failed test has no output. */
  ofGrade: string;
}

/** Returns whether the grader has recorded the output of each event. It does not repeat every failure to record it. */
export const hasOutputByEvent = (failure: WireFailure | undefined): boolean =>
  !failure?.input && Boolean(failure?.trace?.some((event) => 'calls' in event && event.calls));

export const Output: FunctionComponent<OutputProps> = ({ failure, event, onSelect, ofGrade }) => {
  const w = words.value.grade.output;
  const run = hasOutputByEvent(failure) ? failure : undefined;
  const ofEvent = run && event !== undefined ? callsOf(run, event).flatMap((call) => call.printed) : undefined;
  const ofTest = failure?.printed ?? [];
  return (
    <div class="output-view">
      {run && <FailurePicture failure={run} {...{ event, onSelect }} />}
      <Scroller key={event} class="output-panel" label={w.label}>
        {ofEvent && <Part title={ofEvent.length > 0 ? w.ofEvent : w.noneInEvent} lines={ofEvent} />}
        {ofTest.length > 0 ? <Part title={w.ofTest} lines={ofTest} /> : <Part title={w.ofGrade} lines={[ofGrade]} />}
      </Scroller>
    </div>
  );
};

const Part: FunctionComponent<{ title: string; lines: readonly string[] }> = ({ title, lines }) => (
  <div>
    <p class="quiet">{title}</p>
    <pre>{lines.join('\n')}</pre>
  </div>
);
