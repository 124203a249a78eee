const HEARTBEAT_MS = 15_000;

/**
 * Runs steps in order, and prints the number and title of each. During a long
 * step it prints the elapsed time, because the build tools are silent for minutes.
 *
 * @param {Array<{ title: string, run: () => unknown }>} steps - must not block
 * the event loop for long
 */
export async function runSteps(steps, print = console.log) {
  for (const [index, { title, run }] of steps.entries()) {
    const label = `[${index + 1}/${steps.length}]`;
    const start = Date.now();
    print(`${label} ${title}`);
    const heartbeat = setInterval(() => {
      const seconds = Math.round((Date.now() - start) / 1000);
      print(`${label} Still running (${seconds} s)`);
    }, HEARTBEAT_MS);
    try {
      await run();
    } finally {
      clearInterval(heartbeat);
    }
  }
}
