/** Returns the y of a given point directly, but treats y = 0 as a missing point. */
import type { SecretSharing } from '@weekend/secret-sharing';
import { secretSharing as reference } from '../../secret-sharing.ts';

export const secretSharing: SecretSharing = {
  ...reference,

  interpolate(points, x) {
    const others = points.filter((point) => point.x !== x);
    return points.find((point) => point.x === x)?.y || reference.interpolate(others, x);
  },
};
