/** The site has no command line, so no path stands for a stage. */
import type * as inNode from '@weekend/workshop/files/stage-paths';

export const stageOfPath: typeof inNode.stageOfPath = () => undefined;
