/** Chooses the formatter for the runs of a stage. */

import type { Shape } from '@weekend/protocol';
import { formatRaft } from '@weekend/raft';
import { defaultFormatter, type MessageFormatter } from '@weekend/trace-view/text';
import type { Stage } from '@weekend/workshop/stages';

/** Returns the formatter. Stages without Raft messages use a generic one that shows the kind and the fields of a message. */
export function findRunFormatter(stage: Stage): MessageFormatter<Shape> {
  return (stage.imports.includes('@weekend/raft') ? formatRaft : defaultFormatter) as MessageFormatter<Shape>;
}
