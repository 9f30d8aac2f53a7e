# `score` counts the penalty even if there is no collision.
penalty-always:
  step: 2
  replace: "if (collisions > 0) scores.push(-(collisions + 1) / task.count);"
  with: "scores.push(-(collisions + 1) / task.count);"

# `commit` does not check that the planned machine still exists.
missing-machine:
  step: 5
  replace: "if (machine && scheduling.fits(machine, task)) {"
  with: "if (scheduling.fits(machine, task)) {"

# `commit` skips a placement whose machine is missing, and does not return it.
skips-missing-machine:
  step: 5
  replace: "if (machine && scheduling.fits(machine, task)) {"
  with: |-
    if (!machine) continue;
    if (scheduling.fits(machine, task)) {

# `select` returns the best machine, and not its id.
machine-for-id:
  step: 3
  replace: "[0]?.id;"
  with: "[0];"

# `schedule` returns the machine itself instead of its id.
machine-instead-of-id:
  step: 4
  replace: "return [{ task, machine: machine.id }];"
  with: "return [{ task, machine }];"
