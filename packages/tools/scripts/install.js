// Installs the packages if necessary, so that `npm test` and `npm run release` work in a new clone.
import { setup } from '../../cli/bootstrap/setup.js';

await setup();
