/** The limits that the tests of stage 99 rely on. The task states each of them. Times are in milliseconds. */
export const limits = {
  minTimer: 10,
  minTimeout: 150,
  maxTimeout: 1_000,
  /** The smallest width of the range of election timeouts. */
  timeoutRange: 150,
  maxHeartbeat: 100,
  /** The number of characters in the longest value. */
  maxValue: 3_000,
  callsPerSecond: 5_000,
  /** The time for a lasting leader, after the faults have ended. */
  election: 60_000,
  /** The time of one leader for an answer, or for a commit on all nodes. */
  answer: 3_000,
  answerPerEntry: 500,
  /** For a design with snapshots, which can send the values in parts. */
  answerPerCharacter: 10,
  /** After `Compact`, a log has this time to delete all but `maxKept` of its committed requests. */
  compact: 1_000,
  maxKept: 3,
} as const;
