// Runs inside a namespace of IsolatedNetwork: relays loopback ports to its Unix sockets, then runs the command.
import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { connect, createServer } from 'node:net';
import { join } from 'node:path';
import { pipeline } from 'node:stream';

const [folder, ports, command, ...args] = process.argv.slice(2);

execFileSync('ip', ['link', 'set', 'lo', 'up']);
for (const port of ports.split(',')) {
  const relay = createServer({ noDelay: true }, client =>
    pipeline(client, connect(join(folder, `${port}.sock`)), client, () => {}),
  );
  await once(relay.listen(Number(port), '127.0.0.1'), 'listening');
}
const [code] = await once(spawn(command, args, { stdio: 'inherit' }), 'exit');
process.exit(code ?? 1);
