import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { fromRoot, root } from '../root.mjs';

/**
 * The repository's web URL, from the argument, the root package.json or the
 * origin remote. A downloaded archive or a clone of a local folder has none.
 */
export function repositoryOf(given) {
  const { repository } = JSON.parse(
    readFileSync(fromRoot('package.json'), 'utf8'),
  );
  const address = given ?? repository?.url ?? origin();
  const url = address && browsable(address);
  if (given !== undefined && !url) {
    console.error(
      `'${given}' is not a web URL. Pass one: npm run release:pack -- --repository https://…`,
    );
    process.exit(1);
  }
  return url;
}

function origin() {
  const { stdout } = spawnSync('git', ['remote', 'get-url', 'origin'], {
    cwd: root,
    encoding: 'utf8',
  });
  return stdout?.trim() || undefined;
}

/** Converts a git remote to a web URL without credentials. */
function browsable(address) {
  const scp = /^[\w.-]+@([^:/]+):(.+)$/.exec(address);
  const text = scp ? `https://${scp[1]}/${scp[2]}` : address;
  const url = URL.canParse(text) ? new URL(text) : undefined;
  if (!url || !['http:', 'https:', 'ssh:', 'git:'].includes(url.protocol)) {
    return undefined;
  }
  const port = url.protocol.startsWith('http') && url.port && `:${url.port}`;
  const protocol = url.protocol === 'http:' ? 'http:' : 'https:';
  const path = url.pathname.replace(/(\.git)?\/*$/, '');
  return `${protocol}//${url.hostname}${port || ''}${path}`;
}
