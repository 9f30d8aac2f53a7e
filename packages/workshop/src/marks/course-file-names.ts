/** The names of a course's file. Vitest's configuration needs them, and cannot load `course.ts`. */
export const courseFileName = 'course.yaml';

export const courseFileNames: readonly string[] = [courseFileName, 'course.yml'];
