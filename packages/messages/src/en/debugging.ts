/** The English texts about executed lines, debugging and the speed of grading. */
export const debuggingWords = {
  'computer-too-busy':
    'Cannot grade {stage}: this computer is too busy, so the tests got almost no processor time. This says nothing about your code. Close other programs and grade again.',
} as const;
