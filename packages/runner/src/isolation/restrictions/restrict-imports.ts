/** Applies only the rules for imports in the thread that imports this module. The URL of the import contains the path of the submission. */
import { registerHooks } from 'node:module';
import { restrictImports } from './imports.ts';
import { parseModuleUrl } from './restrictions.ts';

const { file, imports } = parseModuleUrl(import.meta.url);
registerHooks(restrictImports(file, imports));
