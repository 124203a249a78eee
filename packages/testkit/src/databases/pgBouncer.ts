import knexFactory, { Knex } from 'knex';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { chmod, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { until } from '../engine/until';
import { freePorts } from '../net';

/** Starts a real PgBouncer in transaction mode, in front of the database. */
export async function startPgBouncer(direct: Knex) {
  const { host, port, user, password, database } =
    direct.client.connectionSettings;
  const [listenPort] = await freePorts(1);
  const folder = await mkdtemp(join(tmpdir(), 'pgbouncer-'));
  const file = join(folder, 'pgbouncer.ini');
  await chmod(folder, 0o755);
  await writeFile(
    file,
    `[databases]
${database} = host=${host} port=${port} user=${user} password=${password}
[pgbouncer]
listen_addr = 127.0.0.1
listen_port = ${listenPort}
unix_socket_dir =
auth_type = any
pool_mode = transaction
`,
  );
  // It refuses to run as root. Debian installs it outside of a user's PATH.
  const asUser = process.getuid?.() === 0 ? ['--user', 'nobody'] : [];
  const child = spawn('pgbouncer', [...asUser, file], {
    env: { PATH: `${process.env.PATH}:/usr/sbin` },
    stdio: 'ignore',
  });
  await once(child, 'spawn');
  const knex = knexFactory({
    client: 'pg',
    connection: { host: '127.0.0.1', port: listenPort, user, database },
    pool: { min: 0, max: 10 },
  });
  await until(() => knex.raw('select 1').catch(() => undefined));
  return {
    knex,
    async stop() {
      await knex.destroy();
      child.kill('SIGTERM');
      await once(child, 'exit');
      await rm(folder, { recursive: true });
    },
  };
}
