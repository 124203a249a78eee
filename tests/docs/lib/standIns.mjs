// Stand-ins for the programs that the shell examples call, so that `npm test`
// needs only Node.js. They reject any option that they do not implement.
import assert from 'node:assert';
import { createHmac } from 'node:crypto';
import { buffer } from 'node:stream/consumers';
import { parseArgs } from 'node:util';

/** @param {string[]} args */
async function curl(args) {
  const { values, positionals } = parseArgs({
    args,
    allowPositionals: true,
    options: {
      'fail-with-body': { type: 'boolean' },
      request: { type: 'string', short: 'X' },
      header: { type: 'string', short: 'H', multiple: true },
      data: { type: 'string', short: 'd' },
    },
  });
  assert.equal(positionals.length, 1, 'Expected one URL.');
  const response = await fetch(positionals[0], {
    method: values.request ?? (values.data ? 'POST' : 'GET'),
    headers: values.header?.map(header => {
      const [name, ...value] = header.split(':');
      return [name, value.join(':')];
    }),
    body: values.data,
  });
  process.stdout.write(await response.text());
  if (values['fail-with-body'] && !response.ok) {
    process.exitCode = 22;
  }
}

/** @param {string[]} args */
async function openssl(args) {
  const key = args[3];
  assert.deepEqual(args, ['dgst', '-sha256', '-hmac', key, '-hex']);
  const hmac = createHmac('sha256', key).update(await buffer(process.stdin));
  process.stdout.write(`SHA2-256(stdin)= ${hmac.digest('hex')}\n`);
}

const [program, ...args] = process.argv.slice(2);
await { curl, openssl }[program]?.(args);
