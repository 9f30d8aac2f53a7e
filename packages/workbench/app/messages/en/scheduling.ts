/** Texts of the pictures for stage 12 in English. */

export const scheduling = {
  cell: {
    play: 'Play',
    pause: 'Pause',
    slider: 'Tasks that have arrived',
    arrived: (shown: number, all: number) => `${shown} of ${all} tasks`,
    policies: {
      random: 'Random machine',
      spread: 'Emptiest machine',
      pack: 'Bin packing (select)',
    },
    inUse: (used: number, all: number) => `${used} of ${all} machines in use`,
    waiting: (tasks: number) => (tasks === 1 ? '1 task does not fit' : `${tasks} tasks do not fit`),
    picture: (policy: string, used: number, waiting: number) =>
      `${policy}: ${used} machines in use, ${waiting} tasks do not fit`,
  },
  candidates: {
    x: 'machines compared for each task',
    y: 'machines in use',
    picture: (points: readonly { candidates: number; used: number }[]) =>
      `Machines in use: ${points.map(({ candidates, used }) => `${used} with ${candidates} compared`).join(', ')}`,
  },
  sparrow: {
    policies: {
      random: 'Random worker',
      perTask: 'Per-task sampling',
      batch: 'Batch sampling (probe, place)',
      late: 'Late binding (nextTask)',
      central: 'A scheduler that knows all free slots',
    },
    never: 'some jobs never finish',
  },
};
