/** Shows the code of a stage at work: the student's file, or the reference solution for comparison. */
import { useSignal } from '@preact/signals';
import type { FunctionComponent, JSX } from 'preact';
import { words } from '../../messages/words.ts';
import { code } from '../grade/grades.ts';
import { Records } from './disk/records.tsx';
import type { PictureData, PictureName, PictureResult } from './experiments.ts';
import './gossip/gossip.css';
import { Ring } from './gossip/ring.tsx';
import { SpreadChart } from './gossip/spread-chart.tsx';
import { RegionMap } from './map.tsx';
import './pictures.css';
import { Polynomial } from './polynomial/polynomial.tsx';
import { CandidatesChart } from './scheduling/candidates-chart.tsx';
import { CellView } from './scheduling/cell-view.tsx';
import './scheduling/scheduling.css';
import { SparrowBars } from './scheduling/sparrow-bars.tsx';
import { useExperiments } from './use-experiments.ts';

const picturesOfStage: Readonly<Record<string, readonly PictureName[]>> = {
  'log-store': ['disk'],
  gossip: ['crash', 'pause', 'spread'],
  coordinates: ['map'],
  'secret-sharing': ['polynomial'],
  scheduling: ['cell', 'candidates', 'sparrow'],
};

const views: { [Name in PictureName]: (data: PictureData<Name>) => JSX.Element } = {
  disk: (rows) => <Records rows={rows} />,
  crash: (recording) => <Ring {...recording} />,
  pause: (recording) => <Ring {...recording} />,
  spread: (recording) => <SpreadChart {...recording} />,
  map: (positions) => <RegionMap positions={positions} />,
  polynomial: (shares) => <Polynomial {...shares} />,
  cell: (cell) => <CellView {...cell} />,
  candidates: (candidates) => <CandidatesChart {...candidates} />,
  sparrow: (times) => <SparrowBars times={times} />,
};

/** The experiments run only while they are open. The student's own map opens after each passed step that can draw it. */
export const Pictures: FunctionComponent<{ stage: string; hasPassed: boolean }> = ({ stage, hasPassed }) => {
  const chosen = useSignal<boolean | undefined>(undefined);
  const names = picturesOfStage[stage];
  if (!names) return null;
  const isOpen = chosen.value ?? (hasPassed && names.includes('map') && code.value?.list[stage]?.isWritten === true);
  const onToggle = (open: boolean): void => {
    if (open !== isOpen) chosen.value = open;
  };
  return (
    <details class="pictures" open={isOpen} onToggle={({ currentTarget }) => onToggle(currentTarget.open)}>
      <summary>{words.value.pictures.title}</summary>
      {isOpen && <Experiments stage={stage} names={names} />}
    </details>
  );
};

const Experiments: FunctionComponent<{ stage: string; names: readonly PictureName[] }> = ({ stage, names }) => {
  const chosen = useSignal<'mine' | 'reference' | undefined>(undefined);
  const modules = code.value?.list[stage];
  const author = chosen.value ?? (modules?.isWritten ? 'mine' : 'reference');
  const results = useExperiments({ stage, url: modules?.[author] ?? '', names });
  const { shell, pictures: w } = words.value;
  return (
    <>
      <div class="row">
        {(['mine', 'reference'] as const).map((each) => (
          <button
            key={each}
            type="button"
            class="small"
            aria-pressed={author === each}
            onClick={() => (chosen.value = each)}
          >
            {shell[each]}
          </button>
        ))}
      </div>
      {modules?.[author] === '' ? (
        <p class="quiet">{w.notLoaded}</p>
      ) : (
        names.map((name) => (
          <figure key={name} aria-busy={!results[name]}>
            <figcaption>{w.captions[name]}</figcaption>
            <Picture name={name} result={results[name]} />
          </figure>
        ))
      )}
    </>
  );
};

const Picture: FunctionComponent<{ name: PictureName; result: PictureResult | undefined }> = ({ name, result }) => {
  if (result?.kind === 'drawn') return views[name](result.data as never);
  const w = words.value.pictures;
  return (
    <p class="quiet missing">
      {result?.kind === 'failed' ? w.failed(result.message) : w[result?.kind ?? 'calculating']}
    </p>
  );
};
