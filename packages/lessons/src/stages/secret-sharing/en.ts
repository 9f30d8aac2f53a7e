/** The English texts of stage 11: what each scene shows, and what each rule prevents. */

export const en = {
  scenes: {
    bytes: {
      before: '200 · 100 does not fit into a byte, and your file has no other way to calculate it.',
      after: 'In GF(256), 200 · 100 is the byte {product}. Dividing it by 100 gives 200 again.',
    },
    polynomials: {
      before: 'A parabola hides the secret 42 at x = 0. Your file cannot find it yet.',
      after: 'Three points of a parabola give the secret 42. Two points give the wrong value {two}.',
    },
    'split-and-combine': {
      before: 'Your file cannot split and recover the secret "test" yet.',
      after: 'Your file splits "test" into three shares, and recovers it from them.',
    },
    limits: {
      before: 'With a threshold of 1, each share contains the secret in plain text.',
      after: 'With a threshold of 1, each share would be the secret. Your `split` refuses this.',
    },
    'perfect-secrecy': {
      before: 'The first and the last letter of "test" are equal, and each single share reveals this.',
      after: 'The first and the last letter of "test" are equal, but the shares do not show it.',
    },
  },
  prevents: {
    'prime-field': 'One wrong remainder gives another secret, without any error.',
    bytes: 'With other arithmetic than Vault’s, its shares give a wrong key, without any error.',
    polynomials: 'A wrong value means that the shares do not recover the key.',
    'split-and-combine': 'After the split, the key is deleted, so wrong shares can lose it forever.',
    limits:
      'Without this rule, a valid request fails, or a bad one reveals the secret, loses it or returns a wrong one.',
    'perfect-secrecy': 'Without this rule, a thief with too few shares still learns something about the key.',
    refresh: 'A wrong refresh can lose the secret, or let a stolen share combine with the new shares.',
    slip39: 'Without this rule, your code cannot recover shares that another program has made.',
  },
};
