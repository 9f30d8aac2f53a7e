# A check of `onRoundTrip` has no `!`, so it ignores each valid time.
refuses-finite-times:
  step: 5
  replace: "!Number.isFinite(seconds)"
  with: "Number.isFinite(seconds)"

# `onRoundTrip` takes the second time, or 0 at the first ping.
second-time-or-0:
  step: 6
  replace: "sorted[Math.floor(sorted.length / 2)] ?? seconds"
  with: "sorted[1] ?? 0"
