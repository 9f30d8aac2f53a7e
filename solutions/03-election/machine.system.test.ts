/** Tests the suite with mutants that are generated from the reference. */
import { machineSuite } from '@weekend/mutation-tests/suite';
import { expect, test } from 'vitest';

machineSuite({ test, expect }, 'election');
