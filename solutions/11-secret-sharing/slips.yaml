# `multiply` doubles a only inside the if, so it skips the doubling for a bit that is 0.
doubles-only-for-set-bits:
  step: 1
  replace: "for (let bit = 7; bit >= 0; bit--) product = double(product) ^ ((b >> bit) & 1 ? a : 0);"
  with: |-
    for (let bit = 0; bit < 8; bit++) {
      if ((b >> bit) & 1) {
        product ^= a;
        a = double(a);
      }
    }
