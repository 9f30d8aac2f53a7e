/** "Break Raft": one rule is missing, and the player is the network. The address contains the puzzle and the moves. */
import { useSignal } from '@preact/signals';
import { findPuzzle, puzzles, readAddress } from '@weekend/lessons/puzzles';
import type { Membership, Stages } from '@weekend/raft';
import type { FunctionComponent } from 'preact';
import { useEffect } from 'preact/hooks';
import type { CodeVersions } from '../../../server/code/code-versions.ts';
import { words } from '../../messages/words.ts';
import { route } from '../../router.ts';
import { Alert } from '../parts/alert.tsx';
import { loadReferences, loadStage } from '../parts/load-references.ts';
import { getJson } from '../server.ts';
import { Play } from './play.tsx';
import '../parts/parts.css';
import './puzzle.css';

async function loadPuzzleStages(code: CodeVersions): Promise<Stages> {
  const url = code.list.membership?.reference;
  const [references, membership] = await Promise.all([
    loadReferences(code),
    url ? loadStage<Membership>('membership', url) : undefined,
  ]);
  return { ...references, membership };
}

export const Puzzle: FunctionComponent = () => {
  const references = useSignal<Stages | 'loading' | 'not-loaded'>('loading');
  useEffect(() => {
    getJson<CodeVersions>('/api/code')
      .then(loadPuzzleStages)
      .then(
        (loaded) => (references.value = loaded),
        () => (references.value = 'not-loaded'),
      );
  }, []);
  const { shell, puzzle: w } = words.value;
  if (references.value === 'not-loaded') return <Alert class="pad" text={shell.notLoaded(shell.titles.puzzle)} />;
  if (references.value === 'loading') return <p class="quiet pad loading">{shell.opening(shell.titles.puzzle)}</p>;
  const [id] = route.value.rest;
  const puzzle = findPuzzle(id ?? '') ?? puzzles[0];
  const moves = readAddress(puzzle, references.value, route.value.query.get('moves') ?? '');
  return (
    <>
      {id && id !== puzzle.id && <p class="notice bad">{w.unknown(id)}</p>}
      <Play key={puzzle.id} puzzle={puzzle} references={references.value} moves={moves} />
    </>
  );
};
