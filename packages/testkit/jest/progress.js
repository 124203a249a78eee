// @ts-check

const INTERVAL_MS = 5000;

/**
 * Reports progress in plain lines. Jest's own status needs a terminal, and
 * counts the files of other suites.
 *
 * @param {number} total - the number of test files
 * @returns {() => void} counts a finished file
 */
function createProgress(total) {
  const start = Date.now();
  let printedAt = 0;
  let finished = 0;
  return () => {
    finished++;
    if (finished === total || Date.now() - printedAt >= INTERVAL_MS) {
      printedAt = Date.now();
      const percent = Math.floor((100 * finished) / total);
      const seconds = Math.round((printedAt - start) / 1000);
      process.stderr.write(
        `Progress: ${finished} of ${total} test files (${percent}%) after ${seconds} s\n`,
      );
    }
  };
}

module.exports = { createProgress };
