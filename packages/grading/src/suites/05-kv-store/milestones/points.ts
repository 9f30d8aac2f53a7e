/** The points of the milestones of stage 05, in the order of the steps. */
export const points = {
  'stale-reads': 5,
  'answered-when-applied': 10,
  'exactly-once': 10,
  'same-state-machine': 5,
  'new-leader-reads': 5,
  'leadership-lost': 10,
  'confirmed-reads': 10,
  histories: 5,
  'five-nodes': 5,
  indexes: 10,
  'lists-and-deletes': 10,
  'compare-and-set': 5,
  'default-reads': 5,
  'stale-read-story': 5,
  transactions: 0,
};
