/** Keeps the pictures of a grade on the screen while the next grade runs. */
import { useRef } from 'preact/hooks';
import type { WireGrade } from '../../../server/http-types.ts';
import { shown } from '../grade/grades.ts';

/** Returns the last finished grade that the calling component has seen. */
export function useLastGrade(stage: string): WireGrade | undefined {
  const grade = useRef<WireGrade | undefined>(undefined);
  grade.current = shown.value[stage]?.grade ?? grade.current;
  return grade.current;
}
