/** The errors that a student can cause or fix. The commands translate them by their id. */
export type Refusal =
  | { id: 'invalid-name' | 'too-many-requests' | 'too-many-joins' | 'wrong-code' | 'not-joined' }
  | { id: 'full'; count: number }
  | { id: 'not-a-board' | 'no-response'; place: string };
