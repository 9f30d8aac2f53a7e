/** Replaces the read-only view of the student's files by an editor. The editor loads after the page has appeared. */
import { type Signal, signal } from '@preact/signals';
import { useEffect } from 'preact/hooks';
import type { Source as ReadOnlySource } from '../../app/pages/grade/source.tsx';
import { loadData, type SiteStage } from '../data.ts';
import type { EditorPane } from '../editor/pane.tsx';
import { texts } from '../texts.ts';

const editor: Signal<{ Pane: typeof EditorPane; stages: readonly SiteStage[] } | 'loading' | 'notLoaded'> =
  signal('loading');

export const Source: typeof ReadOnlySource = (props) => {
  useEffect(() => void loadEditor(), []);
  if (typeof editor.value === 'string') return <p class="pad quiet">{texts.value[editor.value]}</p>;
  const { Pane, stages } = editor.value;
  return <Pane {...props} stages={stages} />;
};

async function loadEditor(): Promise<void> {
  try {
    const stages = await loadData('stages');
    editor.value = { Pane: (await import('../editor/pane.tsx')).EditorPane, stages };
  } catch {
    editor.value = 'notLoaded';
  }
}
