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

# `divide` does not try the byte 255.
stops-before-255:
  step: 1
  replace: "while (secretSharing.multiply(quotient, b) !== a) quotient++;"
  with: "while (quotient < 254 && secretSharing.multiply(quotient, b) !== a) quotient++;"

# `combine` uses the sample unchanged, and so interpolates the first byte each time.
first-byte-each-time:
  step: 3
  replace: "y: share[i] ?? 0"
  with: "y: share[0] ?? 0"

# `combine` also interpolates the last position, which holds the x.
interpolates-the-x:
  step: 3
  replace: "Array.from({ length }, (_, i) => secretSharing"
  with: "Array.from({ length: length + 1 }, (_, i) => secretSharing"

# `combine` also interpolates the last byte of the shares, which is their x.
x-as-a-byte:
  step: 3
  replace: "Array.from({ length },"
  with: "Array.from({ length: length + 1 },"

# The loop of `multiply` leaves out the highest bit.
seven-bits:
  step: 1
  replace: "let bit = 7;"
  with: "let bit = 6;"

# `shares` is a number, but the check reads its `length`.
length-of-a-number:
  step: 4
  replace: "threshold > shares || shares > 255"
  with: "threshold > shares.length || shares.length > 255"
