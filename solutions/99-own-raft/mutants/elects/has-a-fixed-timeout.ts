/** All nodes have the same election timeout, so each election splits (§5.2). */
import { type Functions, withWorld } from '../../mutant-helpers.ts';

export const ownRaft: Functions = withWorld((world) => ({ setTimer: (timer, min) => world.setTimer(timer, min) }));
