/** The dialog with all keys and symbols. The key `?` opens it. */
import { signal } from '@preact/signals';
import type { Words } from '../../../messages/en.ts';
import { words } from '../../../messages/words.ts';
import { Legend } from '../../frame/legend.tsx';
import { Dialog } from '../../parts/dialog.tsx';

export const helpOpen = signal(false);

/** The label of the space bar. */
const space = 'Space';

const keys: [keys: string, does: keyof Words['beside']['does']][] = [
  [space, 'play'],
  ['→  ←', 'step'],
  ['N', 'importantEvent'],
  ['Home  End', 'ends'],
  ['+  −', 'speed'],
  ['1 … 9', 'choose'],
  ['K', 'crash'],
  ['P', 'pause'],
  ['E', 'fire'],
  ['?', 'help'],
];

export const Help = () => {
  const { beside: w, frame } = words.value;
  return (
    <Dialog open={helpOpen} title={w.helpTitle}>
      <div class="help">
        <h3>{w.keys}</h3>
        <dl class="keys">
          {keys.map(([key, does]) => (
            <div key={key}>
              <dt>
                {key.split('  ').map((each) => (
                  <kbd key={each}>{each === space ? w.space : each}</kbd>
                ))}
              </dt>
              <dd>{w.does[does]}</dd>
            </div>
          ))}
        </dl>
        <p class="quiet">{w.arrows}</p>
        <h3>{frame.symbols}</h3>
        <Legend />
      </div>
    </Dialog>
  );
};
