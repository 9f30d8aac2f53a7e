/** Provides only the packages that stages 03 to 05 import, to keep a page small. `server/code/packages.ts` provides all. */
import * as protocol from '@weekend/protocol';
import * as raft from '@weekend/raft';

Object.assign(globalThis, { [Symbol.for('weekend')]: { '@weekend/protocol': protocol, '@weekend/raft': raft } });
