import { minimatch } from 'minimatch';
import { posix } from 'node:path';
import { App } from './App';
import {
  Instruction,
  listCopies,
  parseStages,
  Stage,
  workdirOf,
} from './Dockerfile';
import { splice } from './Source';
import { Workspace } from './Workspace';

const DOCKERFILE =
  /(^|[./])(dockerfile|containerfile)([.-](?!dockerignore|md)[\w-]+)?$/i;

const OLDEST_NODE = 22;

const GIT_COMMANDS = {
  'apt-get':
    'apt-get update && apt-get install -y --no-install-recommends git ca-certificates',
  apk: 'apk add --no-cache git',
  microdnf: 'microdnf install -y git-core',
  dnf: 'dnf install -y git-core',
};

const WITHOUT_GIT =
  'Without git, the backend starts and shows what Argo CD runs, but cannot promote.';

/** @param vendorFolder - absent if Yarn gets the packages from a registry or git */
export function updateImages(
  app: App,
  { backend, frontend }: Record<'backend' | 'frontend', Workspace>,
  vendorFolder?: string,
): void {
  // Software templates and other services have Dockerfiles too.
  const builds = (file: string, { folder }: Workspace) =>
    posix.dirname(file) === folder || app.read(file).includes(folder);
  const all = app.files().filter(file => DOCKERFILE.test(file));
  const ofBackend = all.filter(file => builds(file, backend));
  if (vendorFolder) {
    const ofApp = all.filter(
      file =>
        !file.includes('/') || builds(file, backend) || builds(file, frontend),
    );
    for (const file of ofApp) {
      copyPackages(app, file, vendorFolder);
      includeInContext(app, `${file}.dockerignore`, vendorFolder);
    }
    includeInContext(app, '.dockerignore', vendorFolder);
  }
  for (const file of ofBackend) {
    checkNodeVersion(app, file);
    installGit(app, file);
  }
  if (ofBackend.length === 0) {
    const packages = vendorFolder
      ? `Its build must have ${vendorFolder} when Yarn installs the dependencies. `
      : '';
    app.manualSteps.push(
      `Check the backend's image, for which no Dockerfile was found. ${packages}Add git to it. ${WITHOUT_GIT}`,
    );
  }
}

/** Copies the packed files wherever the build copies yarn.lock, which refers to them. */
function copyPackages(app: App, file: string, folder: string): void {
  const isContextTheApp = parseStages(app.read(file))
    .flatMap(({ instructions }) => listCopies(instructions))
    .some(({ from, sources }) => !from && sources.includes('yarn.lock'));
  // Each edit can also serve the later stages, so they are parsed again.
  for (const index of parseStages(app.read(file)).keys()) {
    const text = app.read(file);
    const missing = findMissingCopy(parseStages(text), index, folder);
    if (missing && isContextTheApp) {
      app.write(file, splice(text, missing.at, `\n${missing.line}`));
    } else if (missing) {
      const line = text.slice(0, missing.at).split('\n').length;
      app.manualSteps.push(
        `Before the next build, add this to ${file} after line ${line}, and adjust the first path to your build context:\n  ${missing.line}`,
      );
    }
  }
}

/** Returns the COPY that a stage needs, if it can run a command with yarn.lock but without the folder. */
function findMissingCopy(stages: Stage[], index: number, folder: string) {
  const { instructions } = stages[index];
  const lockfile = listCopies(instructions).find(({ sources }) =>
    sources.some(source => posix.basename(source) === 'yarn.lock'),
  );
  if (!lockfile) {
    return undefined;
  }
  const { instruction, target } = lockfile;
  const run = instructions.find(
    it => it.name === 'RUN' && it.start > instruction.start,
  );
  const earlier = instructions.filter(it => !run || it.start < run.start);
  const isUnused = !run && index === stages.length - 1;
  if (isUnused || hasFolder(earlier, folder, stages)) {
    return undefined;
  }
  // Yarn writes to `.yarn`, so that folder must not belong to root.
  const owner =
    /--chown=(\S+)/.exec(instruction.args)?.[1] ??
    earlier.findLast(({ name }) => name === 'USER')?.args;
  const chown = owner ? `--chown=${owner} ` : '';
  const directory = target.replace(/\/?yarn\.lock$/, '') || '.';
  return {
    at: instruction.end,
    line: `COPY ${chown}${folder} ${directory}/${folder}`,
  };
}

/** Whether the instructions copy the folder, a parent of it, or a whole stage that has it. */
function hasFolder(
  instructions: Instruction[],
  folder: string,
  stages: Stage[],
): boolean {
  const parents = folder
    .split('/')
    .map((_, index, parts) => parts.slice(0, index + 1).join('/'));
  return listCopies(instructions).some(({ from, sources }) => {
    const stage = stages.find((it, index) =>
      [it.name, `${index}`].includes(from ?? ''),
    );
    const root = stage ? workdirOf(stage) : '.';
    const isCopied = sources.some(
      source =>
        source === root || parents.some(it => `/${source}`.endsWith(`/${it}`)),
    );
    return from
      ? isCopied &&
          stage !== undefined &&
          hasFolder(
            stage.instructions,
            folder,
            stages.slice(0, stages.indexOf(stage)),
          )
      : isCopied;
  });
}

/** Adds an exception if a pattern of the ignore file excludes the packed files. */
function includeInContext(app: App, ignoreFile: string, folder: string): void {
  const lines = app.has(ignoreFile) ? app.read(ignoreFile).split('\n') : [];
  const decisive = lines
    .map(line => line.trim())
    .findLast(line => {
      const pattern = posix.join('.', line.replace(/^!/, ''), '.');
      return (
        /^[^#]/.test(line) &&
        minimatch(`${folder}/cli.tgz`, `${pattern}{,/**}`, { dot: true })
      );
    });
  if (decisive && !decisive.startsWith('!')) {
    app.append(ignoreFile, `# The packages of Promotions\n!${folder}/**`);
  }
}

function checkNodeVersion(app: App, file: string): void {
  const [base] = parseStages(app.read(file)).at(-1)?.instructions ?? [];
  const [, major] = /\bnode(?::|js-?)(\d+)/.exec(base?.args ?? '') ?? [];
  if (Number(major) < OLDEST_NODE) {
    app.manualSteps.push(
      `Before you deploy, raise Node.js in ${file} from ${major} to ${OLDEST_NODE} or later, which Promotions needs.`,
    );
  }
}

/** Extends only the line of Backstage's own Dockerfile, which runs as root on Debian. */
function installGit(app: App, file: string): void {
  const text = app.read(file);
  const runs = (parseStages(text).at(-1)?.instructions ?? []).filter(
    ({ name }) => name === 'RUN',
  );
  if (runs.some(({ args }) => /(^|\s)git(-core)?(\s|=|$)/.test(args))) {
    return;
  }
  for (const { start, end } of runs) {
    const known = /^[^#\n]*apt-get install .*libsqlite3-dev(?=\s|$)/m.exec(
      text.slice(start, end),
    );
    if (known) {
      const at = start + known.index + known[0].length;
      app.write(file, splice(text, at, ' git ca-certificates'));
      return;
    }
  }
  const managers = Object.entries(GIT_COMMANDS);
  const used = managers.find(([name]) =>
    runs.some(({ args }) => args.split(' ').includes(name)),
  );
  const lines = (used ? [used] : managers).map(([, it]) => `\n  RUN ${it}`);
  const choice = used
    ? 'Add this where the user is root:'
    : 'Add the line for its package manager where the user is root. A distroless image has none, and needs another base.';
  app.manualSteps.push(
    `Add git to the last stage of ${file}, unless its base image has it. ${WITHOUT_GIT} ${choice}${lines.join(
      '',
    )}`,
  );
}
