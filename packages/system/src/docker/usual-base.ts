/** The default base image of the nodes and of the grader. */
export const usualBase = 'node:24-slim';
