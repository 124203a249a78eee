/*
 * Runs a PostgreSQL server for the parent process, and prints its address as
 * one line of JSON. The server and its data are removed when standard input
 * closes, so they do not outlive the parent even if it is killed.
 */
import { PostgresServer } from './postgresServer.mjs';

let server;
let stopping = false;

async function stop(code) {
  if (stopping) {
    return;
  }
  stopping = true;
  await server?.remove();
  process.exit(code);
}

for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) {
  process.on(signal, () => stop(0));
}
process.stdin.resume();
process.stdin.on('close', () => stop(0));
try {
  server = new PostgresServer();
  const address = await server.start();
  server.child.once('exit', () => stop(1));
  process.stdout.write(`${JSON.stringify(address)}\n`);
} catch (error) {
  process.stderr.write(`${error.stack}\n`);
  stop(1);
}
