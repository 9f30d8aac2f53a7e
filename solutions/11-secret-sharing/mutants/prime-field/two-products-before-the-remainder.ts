/** Multiplies three numbers before it takes the remainder, which is not exact for large primes. */
import type { SecretSharing } from '@weekend/secret-sharing';
import { secretSharing as reference } from '../../secret-sharing.ts';

export const secretSharing: SecretSharing = {
  ...reference,
  recoverModulo(points, prime) {
    const terms = points.map(({ x, y }) =>
      points.reduce((term, other) => {
        if (other.x === x) return term;
        // The line through these two points has the value 1 / (other.x - x) at 0.
        const distance = (other.x - x + prime) % prime;
        const inverse = reference.recoverModulo(
          [
            { x: 1, y: 0 },
            { x: (1 - distance + prime) % prime, y: 1 },
          ],
          prime,
        );
        return (term * other.x * inverse) % prime;
      }, y),
    );
    return terms.reduce((sum, term) => (sum + term) % prime, 0);
  },
};
