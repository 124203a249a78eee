import { spawn, spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { cacheDir, root } from './root.mjs';

const NODE = '26.15.1';
const YARN = '4.19.0';
const SUPPORTED_NODE = /^v26\./;

const toolsFile = join(cacheDir, `tools-${NODE}-${YARN}.json`);
const windows = process.platform === 'win32';
const marker = 'PROMOTIONS_TOOLS';

/**
 * Returns if this process runs on a supported Node.js with Yarn 4 on the PATH.
 * Otherwise reruns the script with pinned versions from the npm registry, and
 * never returns.
 */
export async function withTools() {
  stopWithParent();
  if (process.env[marker]) {
    return;
  }
  if (SUPPORTED_NODE.test(process.version) && hasYarn()) {
    return;
  }
  const { node, path } = pinnedTools();
  const child = spawn(node, process.argv.slice(1), {
    cwd: root,
    env: { ...process.env, PATH: path, [marker]: '1' },
    stdio: ['inherit', 'inherit', 'inherit', 'ipc'],
  });
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) {
    // A terminal sends Ctrl-C to both processes, so SIGINT is not forwarded.
    process.on(signal, () => signal !== 'SIGINT' && child.kill(signal));
  }
  process.exit(
    await new Promise(done => {
      child.on('error', error => {
        console.error(error.message);
        done(1);
      });
      child.on('exit', code => done(code ?? 1));
    }),
  );
}

/**
 * Caches the tools' location to skip npx next time. Call it after installing
 * the dependencies, which empties the cache directory.
 */
export function rememberTools() {
  if (process.env[marker] && !existsSync(toolsFile)) {
    const [bin] = process.env.PATH.split(delimiter);
    mkdirSync(cacheDir, { recursive: true });
    writeFileSync(toolsFile, JSON.stringify({ node: process.execPath, bin }));
  }
}

function hasYarn() {
  if (process.env.npm_config_user_agent?.startsWith('yarn/4.')) {
    return true;
  }
  const yarn = spawnSync('yarn', ['--version'], {
    cwd: root,
    encoding: 'utf8',
    shell: windows,
    // Corepack would prompt before downloading, and there is no terminal to
    // reply.
    env: { ...process.env, COREPACK_ENABLE_DOWNLOAD_PROMPT: '0' },
  });
  return yarn.status === 0 && yarn.stdout.trim().startsWith('4.');
}

/** The pinned Node.js, and a PATH that starts with it and Yarn. */
function pinnedTools() {
  const tools = readTools() ?? resolveTools();
  return {
    node: tools.node,
    path: [tools.bin, process.env.PATH].join(delimiter),
  };
}

function readTools() {
  try {
    const tools = JSON.parse(readFileSync(toolsFile, 'utf8'));
    return existsSync(tools.node) && existsSync(tools.bin) ? tools : undefined;
  } catch {
    return undefined;
  }
}

function resolveTools() {
  console.log(`Downloading Node.js ${NODE} and Yarn ${YARN} ...`);
  const npx = spawnSync(
    'npx',
    [
      '--yes',
      '--package',
      `node@${NODE}`,
      '--package',
      `@yarnpkg/cli-dist@${YARN}`,
      '--call',
      'node scripts/lib/printTools.mjs',
    ].map(arg => (windows ? `"${arg}"` : arg)),
    {
      cwd: root,
      encoding: 'utf8',
      shell: windows,
      stdio: ['ignore', 'pipe', 'inherit'],
    },
  );
  if (npx.status !== 0) {
    console.error(
      'Node.js 26 and Yarn 4 are required. They are not on the PATH, and npx failed to download them.',
    );
    process.exit(1);
  }
  return JSON.parse(npx.stdout.trim().split('\n').pop());
}

/** Shuts down gracefully when the parent process exits. */
function stopWithParent() {
  const stop = () =>
    process.emit('SIGTERM', 'SIGTERM') || process.exit(128 + 15);
  if (process.env[marker]) {
    process.on('disconnect', stop);
    process.channel?.unref();
  } else if (process.env.npm_lifecycle_event) {
    // npm exits on a signal without forwarding it.
    const parent = process.ppid;
    setInterval(() => process.ppid !== parent && stop(), 500).unref();
  }
}
