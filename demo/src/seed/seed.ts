import { commitIn, Repositories } from '@promotions/testkit/git';
import { readdir, readFile, writeFile } from 'node:fs/promises';
import { join, relative } from 'node:path';
import { components, deployRepository, filesOf } from '../components';
import { commitAndPush } from '../shared/commit';

const author = { name: 'Pia Platform', email: 'pia@example.com' };

// The ports used in the seed files. They are replaced if the demo runs on other
// ports.
const PORTS = { git: 7008, cluster: 7009 };
const PORTS_FILE = 'ports.json';
const VERSION_FILE = 'src/version.txt';
const TEXT_FILE = /\.(yaml|md|txt)$/;

type Ports = typeof PORTS;

/**
 * Creates the repositories of all components unless they exist. Existing
 * commits are kept; if the demo's ports have changed, a new commit updates its
 * URLs.
 *
 * @param repositories - must not be served yet
 */
export async function seed(
  repositories: Repositories,
  ports: Ports,
): Promise<void> {
  const seeds = components.flatMap(component => [
    {
      repository: component.name,
      folder: filesOf(component, 'source'),
      version: component.firstVersion,
    },
    ...(component.targets.length > 0
      ? [
          {
            repository: deployRepository(component),
            folder: filesOf(component, 'deploy'),
          },
        ]
      : []),
  ]);
  const before = await readPorts(repositories);
  await Promise.all(
    seeds.map(item =>
      repositories.create(item.repository, bare =>
        commitSeedFiles(bare, item, ports),
      ),
    ),
  );
  if (before && !isSame(before, ports)) {
    for (const { repository } of seeds) {
      await updatePorts(repositories.directory(repository), before, ports);
    }
  }
  await writeFile(join(repositories.root, PORTS_FILE), JSON.stringify(ports));
}

async function commitSeedFiles(
  bare: string,
  initial: { folder: string; version?: string },
  ports: Ports,
): Promise<void> {
  const files = await readWithPorts(initial.folder, PORTS, ports);
  if (initial.version) {
    files[VERSION_FILE] = `${initial.version}\n`;
  }
  const version = files[VERSION_FILE]?.trim();
  await commitIn(bare, {
    branch: 'main',
    files,
    message: version ? 'Add the promotion pipeline' : 'Add deployment values',
    author,
    tag: version && `v${version}`,
  });
}

async function updatePorts(
  bare: string,
  from: Ports,
  to: Ports,
): Promise<void> {
  await commitAndPush(bare, author, async directory => {
    const files = await readWithPorts(directory, from, to);
    for (const [path, text] of Object.entries(files)) {
      await writeFile(join(directory, path), text);
    }
    return { message: 'Update the demo ports' };
  });
}

/** Reads the text files of a folder by relative path, and replaces the demo's ports. */
async function readWithPorts(
  folder: string,
  from: Ports,
  to: Ports,
): Promise<Record<string, string>> {
  const ports = { [from.git]: to.git, [from.cluster]: to.cluster };
  const entries = await readdir(folder, {
    recursive: true,
    withFileTypes: true,
  });
  const files: Record<string, string> = {};
  for (const entry of entries.filter(
    item => item.isFile() && TEXT_FILE.test(item.name),
  )) {
    const path = join(entry.parentPath, entry.name);
    const text = await readFile(path, 'utf8');
    // A single pass, because the two ports may have been swapped.
    files[relative(folder, path)] = text.replace(
      /(?<=\b(?:localhost|127\.0\.0\.1):)\d+\b/g,
      port => String(ports[Number(port)] ?? port),
    );
  }
  return files;
}

async function readPorts(
  repositories: Repositories,
): Promise<Ports | undefined> {
  const text = await readFile(
    join(repositories.root, PORTS_FILE),
    'utf8',
  ).catch(() => undefined);
  return text && JSON.parse(text);
}

function isSame(a: Ports, b: Ports): boolean {
  return a.git === b.git && a.cluster === b.cluster;
}
