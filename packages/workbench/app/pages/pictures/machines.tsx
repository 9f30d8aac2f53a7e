/** Draws the machines of stage 12: a few with their tasks, or two whole cells. */
import type { Picture, TaskBlock } from '@weekend/harm/scenes';
import type { FunctionComponent } from 'preact';
import { words } from '../../messages/words.ts';

export const Machines: FunctionComponent<Picture & { kind: 'machines' }> = ({ cpu, machines, waiting }) => {
  const w = words.value.pictures.machines;
  const draw = (task: TaskBlock) => (
    <span
      key={task.id}
      class={task.isNew ? 'task-block arrived' : 'task-block'}
      style={{ width: `${(100 * task.cpu) / cpu}%` }}
    >
      <strong>{task.id}</strong> {task.cpu} CPU
    </span>
  );
  return (
    <div class="machine-rows">
      {machines.map(({ id, tasks, score }) => (
        <p key={id}>
          <strong>{id}</strong>
          <span class="slots" style={{ '--slots': cpu }}>
            {tasks.map(draw)}
          </span>
          <code>{score ? `score ${score}` : `${cpu} CPU`}</code>
        </p>
      ))}
      {waiting.map((task) => (
        <p key={task.id} class="waits">
          <span>{w.waits}</span> <span>{draw(task)}</span>
        </p>
      ))}
    </div>
  );
};

export const Cells: FunctionComponent<Picture & { kind: 'cells' }> = (picture) => {
  const w = words.value.pictures.cells;
  return (
    <>
      {(['random', 'own'] as const).map((policy) => {
        const { used, waiting } = picture[policy];
        return (
          <div key={policy}>
            <p class="heading">{w.policies[policy]}</p>
            <div class="cell" role="img" aria-label={w.inUse(used.filter(Boolean).length, used.length)}>
              {used.map((share, i) => (
                <i key={i} style={{ '--used': `${100 * share}%` }} />
              ))}
            </div>
            <p class={policy === 'own' ? 'result' : 'result plain'}>{w.waiting(waiting)}</p>
          </div>
        );
      })}
    </>
  );
};
