/** The beginning of the commands that messages suggest. */
import { weekendCommand } from '@weekend/workshop/terminal/command-line';

export const clusterCommand = (): string => `${weekendCommand()} cluster`;
