/** Shows the groups of nodes and the partition between them. */
import { useSignal } from '@preact/signals';
import { words } from '../../messages/words.ts';
import { formatSides } from './sides.ts';
import { cluster, tell } from './state.ts';

export const Network = () => {
  const other = useSignal<readonly string[]>([]);
  const now = cluster.value;
  if (!now || now.nodes.length < 2) return null;
  const ids = now.nodes.map(({ id }) => id);
  const chosen = other.value.filter((id) => ids.includes(id));
  const w = words.value.cluster;
  const sides = formatSides(now);
  const isCut = sides !== '';
  const toggle = (id: string) => {
    other.value = chosen.includes(id) ? chosen.filter((each) => each !== id) : [...chosen, id];
  };
  return (
    <section class="card network" aria-label={w.network}>
      <h2>{w.network}</h2>
      <p class={isCut ? 'cut-words' : 'quiet'}>{isCut ? w.cut(sides) : w.whole}</p>
      {now.cuttable ? (
        <>
          <fieldset class="choice segments">
            <legend>{w.otherSide}</legend>
            {ids.map((id) => (
              <label key={id} class="segment on-side">
                <input type="checkbox" class="overlay" checked={chosen.includes(id)} onChange={() => toggle(id)} />
                <span>{id}</span>
              </label>
            ))}
          </fieldset>
          <div class="row">
            <button
              type="button"
              disabled={chosen.length === 0 || chosen.length === ids.length}
              onClick={() => tell({ kind: 'partition', groups: [[...chosen]] })}
            >
              {w.cutIt}
            </button>
            <button type="button" disabled={!isCut} onClick={() => tell({ kind: 'heal' })}>
              {w.healIt}
            </button>
          </div>
        </>
      ) : (
        <p class="quiet">{now.runsOwnProtocol ? w.ownNotCuttable : w.notCuttable}</p>
      )}
    </section>
  );
};
