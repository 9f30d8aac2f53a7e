/** The default base image of the nodes and of the grader. */
export const usualBase = 'node:26-slim';
