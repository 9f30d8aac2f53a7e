/** Lists the earlier versions of a file and its stub, and restores one. */

import { type Signal, useSignal } from '@preact/signals';
import type { FunctionComponent } from 'preact';
import { useEffect } from 'preact/hooks';
import type { Version } from '../../server/editor/versions.ts';
import { language, words } from '../messages/words.ts';
import { Dialog } from '../pages/parts/dialog.tsx';
import { Scroller } from '../scroller.tsx';
import { workspace } from './workspace.tsx';

interface VersionsProps {
  open: Signal<boolean>;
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

const Versions: FunctionComponent<VersionsProps> = ({ open, file, text, stub }) => {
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
  if (versions.value === 'failed') return <p role="alert">{words.value.shell.noAnswer}</p>;
  const choices = versions.value
    .filter((version, i, all) => all.findIndex((each) => each.text === version.text) === i)
    .filter((version) => version.text !== text && version.text !== stub)
    .map((version) => ({ text: version.text, label: formatVersion(version) }))
    .concat(stub === undefined ? [] : [{ text: stub, label: w.stub }]);
  const choice = choices[selected.value];
  if (!choice) return <p>{w.noVersions}</p>;
  const restore = (): void => {
    workspace.restore(file, choice.text, text);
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
      <p class="quiet">{w.currentIsKept}</p>
      <Scroller class="scroll" label={choice.label}>
        <pre>{choice.text}</pre>
      </Scroller>
    </div>
  );
};

function formatVersion({ at, points, reason }: Version): string {
  const { grade, editor } = words.value;
  const time = new Date(at).toLocaleString(language.value, { dateStyle: 'medium', timeStyle: 'medium' });
  if (reason) return `${time} · ${editor.reasons[reason]}`;
  return points === undefined ? time : `${time} · ${grade.points(points)}`;
}
