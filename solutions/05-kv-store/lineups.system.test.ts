/** Tests clusters whose nodes run different combinations of correct solutions of stages 03 to 05. */
import { lineupSuite } from '@weekend/mutation-tests/suite';
import { expect, test } from 'vitest';

lineupSuite({ test, expect }, 20);
