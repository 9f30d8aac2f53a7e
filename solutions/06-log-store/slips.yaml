# `open` compares the stored checksum with one that is not padded to eight digits.
compares-unpadded:
  step: 5
  replace: "if (value !== withChecksum(text)) {"
  with: "if (value.slice(0, 8) !== checksum(text).toString(16)) {"
