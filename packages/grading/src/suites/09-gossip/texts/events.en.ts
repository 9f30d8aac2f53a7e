/** The events of a member as sentences, in English. */
export const events = {
  'member-period': 'A new period begins',
  'member-half-period': 'Half of the period is over',
  'member-receives': '{node} receives {updates}',
  'member-sends': '{node} sends {updates}',
  'member-other-updates': '{text} (and {others} more in the same message)',
  'member-timeout': 'The timer `{timer}` fires',
  'member-set-up': 'The test makes {node} list {member} as {entry}. {text}',
  'member-gone': '{text}. Now {node} has no entry for {member}',
  'member-relay-removed': '{text}. Your code removes the request of {requester} from `state.relays`',
  'member-probe-ended': '{text}. Your code ends the probe in `state.probe`',
  'member-now': '{text}. Now {node} lists {member} as {entry}',
  'member-no-timeout': '{periods} periods pass, but the timer `suspicion {member}` does not fire',
  'member-not-queued': '{text}. But `{update}` is not in `state.outgoing`',
  'member-dequeued': '{text}. Your code removes `{update}` from `state.outgoing`',
} as const;
