# `open` compares the stored checksum with one that is not padded to eight digits.
compares-unpadded:
  step: 5
  replace: "if (value !== withChecksum(text)) {"
  with: "if (value.slice(0, 8) !== checksum(text).toString(16)) {"

# `saved` is declared outside `open`, so each log starts with the data of the earlier ones.
saved-outside-open:
  step: 1
  replace: |-
    export const logStore: LogStore = {
      async open(store) {
        const saved = {};
  with: |-
    const saved = {};
    export const logStore: LogStore = {
      async open(store) {

# `open` replaces each field, and so stores a change to a list as its value.
assigns-the-changes:
  step: 1
  replace: "applyChanges(saved, decode(line))"
  with: "Object.assign(saved, decode(line))"

# `save` checks whether the log is closed only after it has scheduled its batch.
checks-closed-too-late:
  step: 4
  replace: |-
    if (isClosed) throw new Error('Cannot save: the log is closed');
    waiting.push(encode(changes));
    if (waiting.length === 1) durable = durable.then(flush);
  with: |-
    waiting.push(encode(changes));
    if (waiting.length === 1) durable = durable.then(flush);
    if (isClosed) throw new Error('Cannot save: the log is closed');
