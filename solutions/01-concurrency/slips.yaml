# `allAtOnce` starts all tasks, and then awaits them one by one.
awaits-one-by-one:
  step: 1
  replace: "return Promise.all(tasks.map((task) => task()));"
  with: |-
    const results: T[] = [];
    for (const promise of tasks.map((task) => task())) results.push(await promise);
    return results;

# `oneAfterAnother` collects the results, but does not return them.
results-not-returned:
  step: 1
  replace: "return results;"
  with: ""
