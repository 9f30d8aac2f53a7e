/** Sends other tabs of the same site what the storage does not contain: the moment of a save, and its whole grade. */
import type { Grade } from '@weekend/workshop/grade';
import { dataUrl } from '../../app/editor/data.ts';

export interface GradeOfFiles {
  grade: Grade;
  filesHash: string | undefined;
}

export type TabMessage = { kind: 'saved' } | ({ kind: 'graded' } & GradeOfFiles);

export const otherTabs: BroadcastChannel = new BroadcastChannel(dataUrl('tabs'));
