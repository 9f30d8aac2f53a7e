/** The beginning of the commands that messages suggest. */
import { weekendCommand } from '@weekend/system/terminal/command-line';

export const clusterCommand = (): string => `${weekendCommand()} cluster`;
