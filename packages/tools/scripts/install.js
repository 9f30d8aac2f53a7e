// Installs the packages if necessary, so that a script such as `npm test` works in a new clone.
import { setup } from '../../cli/bootstrap/setup.js';

await setup();
