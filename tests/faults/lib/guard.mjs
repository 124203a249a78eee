/*
 * Cleans up after the parent process, however it exits. Each message registers
 * a directory and the process that uses it.
 */
import fs from 'node:fs';

/** Process ID by directory. */
const folders = new Map();

process.on('message', ({ folder, pid }) => folders.set(folder, pid));

process.on('disconnect', () => {
  for (const pid of folders.values()) {
    try {
      if (pid) {
        process.kill(pid, 'SIGQUIT');
      }
    } catch {
      // The process has already exited.
    }
  }
  // Exiting processes may still be writing.
  setTimeout(() => {
    for (const folder of folders.keys()) {
      fs.rmSync(folder, { recursive: true, force: true, maxRetries: 5 });
    }
  }, 1_000);
});

// Ignore signals that are meant for the parent, such as Ctrl-C.
for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) {
  process.on(signal, () => {});
}
