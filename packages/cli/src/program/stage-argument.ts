/** Defines the argument that names a stage. Inside a stage's folder, it is optional and defaults to that stage. */
import { t } from '@weekend/messages/t';
import { stageOfFolder } from '@weekend/workshop/files/stage-paths';
import { Argument } from 'commander';

/** `syntax`: the argument outside a stage's folder, such as `<stage>` or `[stage...]`. */
export function stageArgument(syntax: string, description: string = t('arg-stage')): Argument {
  const argument = new Argument(syntax, description);
  const name = stageOfFolder(process.cwd())?.name;
  return name === undefined ? argument : argument.argOptional().default(argument.variadic ? [name] : name);
}
