/** The bar below the editor. It names the call whose values the editor shows, and leads to the other calls. */
import { numberEvents } from '@weekend/workshop/grade';
import type { FunctionComponent } from 'preact';
import type { WireFailure } from '../../server/http-types.ts';
import { words } from '../messages/words.ts';
import { findCalls } from '../pages/grade/calls/select-calls.ts';
import type { Calls, CallsState } from '../pages/grade/calls/use-calls.ts';
import { hasEditedLine, type Selection } from '../pages/grade/marks.ts';
import { InlineCode } from '../pages/parts/inline-code.tsx';
import type { EditorStage } from './data.ts';
import { workspace } from './workspace.tsx';

export interface CallBarProps extends Calls {
  failure: WireFailure;
  selection: Selection;
  onSelect(selection: Selection): void;
}

export const CallBar: FunctionComponent<CallBarProps & { stage: EditorStage }> = (props) => {
  const { stage, failure, state, selection } = props;
  const w = words.value.editor.calls;
  const lines = selection.marks.kind === 'ran' ? selection.marks.lines : [];
  const isEdited = Object.entries(workspace.filesOf(stage)).some((file) => hasEditedLine(selection.marks, ...file));
  const kind = isEdited && state.kind !== 'loading' ? 'changed' : state.kind;

  async function open(): Promise<void> {
    const isGraded = workspace.isSaved(stage) && (await props.hasGradedFiles().catch(() => true));
    props.request(isGraded ? 'current' : 'next');
    if (!isGraded) await workspace.saveAndGrade(stage);
  }

  const reported = selection.calls === 'of-report' && failure.explanation.valuesFrom;
  const listed = numberEvents(failure.explanation).find(({ event = -1 }) => event === selection.event);
  const status = {
    closed: reported
      ? w.ofReport(
          reported.text,
          lines.some((each) => each.isFromOtherCall),
        )
      : '',
    loading: w.loading,
    changed: w.changed,
    failed: state.kind === 'failed' && state.message,
    loaded: state.kind === 'loaded' && findCalls(state, selection).some(({ isCut }) => isCut) && state.cutNote,
  }[kind];
  return (
    <div class="row call-bar">
      <p role="status">{status}</p>
      {kind === 'loaded' && listed?.number && (
        <p class="call-event">
          <InlineCode text={w.event(listed.number, listed.text)} />
        </p>
      )}
      {state.kind === 'loaded' && !isEdited ? (
        <CallChooser {...props} state={state} />
      ) : (
        <button type="button" class="small" onClick={() => kind !== 'loading' && open()}>
          {kind === 'changed' ? w.gradeAndShow : w.show}
        </button>
      )}
    </div>
  );
};

const CallChooser: FunctionComponent<CallBarProps & { state: CallsState & { kind: 'loaded' } }> = (props) => {
  const { state, selection, onSelect } = props;
  const { calls } = state;
  const w = words.value.editor.calls;
  const shown = findCalls(state, selection);
  // For an event without calls, this is the position of the next call.
  const first = shown[0]
    ? calls.indexOf(shown[0])
    : calls.filter(({ event = 0 }) => event < (selection.event ?? 0)).length;
  const isSingle = shown.length === 1;
  const choose = (index: number): void => calls[index] && onSelect({ ...selection, calls: index });
  const step = (label: string, sign: string, index: number) => (
    <button
      type="button"
      class="small"
      title={label}
      aria-label={label}
      aria-disabled={!calls[index]}
      onClick={() => choose(index)}
    >
      {sign}
    </button>
  );
  return (
    <div class="call-chooser">
      {step(w.previous, '‹', first - 1)}
      <select
        aria-label={w.call}
        value={isSingle ? first : -1}
        onChange={(event) => choose(Number(event.currentTarget.value))}
      >
        {!isSingle && (
          <option value={-1}>
            {selection.calls === 'of-event' ? w.ofEvent(shown.map(({ name }) => name)) : w.call}
          </option>
        )}
        {calls.map(({ name }, i) => (
          <option key={i} value={i}>
            {w.numbered(i + 1, calls.length, name)}
          </option>
        ))}
      </select>
      {step(w.next, '›', isSingle ? first + 1 : first)}
    </div>
  );
};
