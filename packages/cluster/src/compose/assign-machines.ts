/** Assigns nodes to machines. A node that has a machine keeps it; new nodes go to the machine with the fewest nodes. */

/** Returns the machine of each node. Without machines, new nodes are not assigned. */
export function assignMachines(
  ids: readonly string[],
  machines: readonly string[],
  before: Readonly<Record<string, string>>,
): Record<string, string> {
  const assignments: Record<string, string> = {};
  for (const id of ids) if (before[id]) assignments[id] = before[id];
  for (const id of ids) {
    const counts = machines.map(
      (machine) => Object.values(assignments).filter((machineName) => machineName === machine).length,
    );
    const leastUsed = machines[counts.indexOf(Math.min(...counts))];
    if (leastUsed !== undefined) assignments[id] ??= leastUsed;
  }
  return Object.fromEntries(ids.flatMap((id) => (assignments[id] ? [[id, assignments[id]]] : [])));
}
