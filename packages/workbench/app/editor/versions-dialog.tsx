/** Lists the earlier versions of a file and its stub, and restores one. */

import { type Signal, useSignal } from '@preact/signals';
import type { FunctionComponent } from 'preact';
import { useEffect, useRef } from 'preact/hooks';
import { findChange, type Version } from '../../server/editor/versions.ts';
import { language, words } from '../messages/words.ts';
import { Dialog } from '../pages/parts/dialog.tsx';
import { Scroller } from '../scroller.tsx';
import { workspace } from './workspace.tsx';

interface VersionsProps {
  open: Signal<boolean>;
  stage: string;
  file: string;
  /** The current text of the file. */
  text: string;
  /** Helper files have no stub. */
  stub: string | undefined;
}

export const VersionsDialog: FunctionComponent<VersionsProps> = (props) => (
  <Dialog open={props.open} title={words.value.editor.versions}>
    <Versions {...props} />
  </Dialog>
);

const Versions: FunctionComponent<VersionsProps> = ({ open, stage, file, text, stub }) => {
  const selected = useSignal(0);
  const w = words.value.editor;
  const versions = useSignal<readonly Version[] | 'loading' | 'failed'>('loading');
  useEffect(() => {
    workspace.versionsOf(file).then(
      (loaded) => (versions.value = loaded),
      () => (versions.value = 'failed'),
    );
  }, [file]);
  if (versions.value === 'loading') return null;
  if (versions.value === 'failed') return <p role="alert">{words.value.shell.gone}</p>;
  const choices = versions.value
    .filter((version, i, all) => all.findIndex((each) => each.text === version.text) === i)
    .map((version, i, all) => ({
      text: version.text,
      label: `${formatVersion(version)} · ${formatChange(all[i + 1]?.text ?? stub ?? '', version.text)}`,
    }))
    .filter((version) => version.text !== text && version.text !== stub)
    .concat(stub === undefined ? [] : [{ text: stub, label: w.stub }]);
  const choice = choices[selected.value];
  if (!choice) return <p>{w.noVersions}</p>;
  const restore = (): void => {
    workspace.restore(file, choice.text, text, stage);
    open.value = false;
  };
  return (
    <div class="versions">
      <div class="row">
        <select aria-label={w.version} onChange={({ currentTarget }) => (selected.value = currentTarget.selectedIndex)}>
          {choices.map(({ label }, i) => (
            <option key={i}>{label}</option>
          ))}
        </select>
        <button type="button" class="primary" onClick={restore}>
          {w.restore}
        </button>
      </div>
      <p class="quiet">
        {w.markedPart} {workspace.keepsVersions() && w.currentIsKept}
      </p>
      <Scroller class="scroll" label={choice.label}>
        <Preview text={choice.text} current={text} />
      </Scroller>
    </div>
  );
};

/** Marks the lines from the first to the last difference, and scrolls to them. */
const Preview: FunctionComponent<{ text: string; current: string }> = ({ text, current }) => {
  const mark = useRef<HTMLElement>(null);
  useEffect(() => mark.current?.scrollIntoView({ block: 'nearest' }), [text]);
  const { from, insert } = findChange(current, text);
  const start = text.slice(0, from).lastIndexOf('\n') + 1;
  const end = `${text}\n`.indexOf('\n', from + insert.length);
  return (
    <pre>
      {text.slice(0, start)}
      <mark ref={mark}>{text.slice(start, end)}</mark>
      {text.slice(end)}
    </pre>
  );
};

const maxLineCharacters = 40;

/** Returns the first line that a version has changed. */
function formatChange(before: string, after: string): string {
  const { from, insert } = findChange(before, after);
  const { changedLine, removedAt } = words.value.editor;
  const number = after.slice(0, from + Math.max(0, insert.search(/\S/))).split('\n').length;
  const line = after.split('\n')[number - 1]?.trim() ?? '';
  return insert ? changedLine(number, line.slice(0, maxLineCharacters)) : removedAt(number);
}

function formatVersion({ at, points, reason }: Version): string {
  const { grade, editor } = words.value;
  const time = new Date(at).toLocaleString(language.value, { dateStyle: 'medium', timeStyle: 'medium' });
  if (reason) return `${time} · ${editor.reasons[reason]}`;
  return points === undefined ? time : `${time} · ${grade.points(points)}`;
}
