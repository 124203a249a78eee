/** Runs a benchmark and exits the process, even if handles remain open. */
export function run(main: () => Promise<void>): void {
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) {
    // Exit handlers clean up temporary files and servers.
    process.on(signal, () => process.exit(1));
  }
  main().then(
    () => process.exit(0),
    error => {
      console.error(error);
      process.exit(1);
    },
  );
}
