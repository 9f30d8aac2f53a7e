# Grades the started stages on each push to a branch, and shows the points in the summary of the run.
# To turn it off, set the Actions variable WEEKEND_GRADE of the repository or the organization to `off`.
name: Grade
on:
  push:
    branches: ["**"]
permissions:
  contents: read
jobs:
  grade:
    if: vars.WEEKEND_GRADE != 'off'
    runs-on: ubuntu-latest
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - run: npm start
      # A new checkout has no earlier grade, so the grader cannot see which step you have edited. --report shows its failure anyway.
      - name: Grade
        run: |
          echo '```' >> "$GITHUB_STEP_SUMMARY"
          npx weekend grade --started --report 2>&1 | tee -a "$GITHUB_STEP_SUMMARY" || true
          echo '```' >> "$GITHUB_STEP_SUMMARY"
