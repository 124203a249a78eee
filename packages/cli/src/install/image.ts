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
  /(^|[./])(dockerfile|containerfile)(\.(?!dockerignore|md)[^/]+)?$/i;

/** Matches `yarn`, `yarn install` and `yarn workspaces focus`, also as `"$YARN"`. */
const YARN_INSTALL =
  /(^|[\s/])"?\$?\{?yarn[\w.-]*\}?"?( --[\w-]+( \d+)?)*( install| workspaces focus| ?(&&|;|$))/i;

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
  backend: Workspace,
  vendorFolder?: string,
): void {
  // Software templates and other services have Dockerfiles too.
  const files = app
    .files()
    .filter(
      file => DOCKERFILE.test(file) && app.read(file).includes(backend.folder),
    );
  for (const file of files) {
    if (vendorFolder) {
      copyPackages(app, file, vendorFolder);
      includeInContext(app, `${file}.dockerignore`, vendorFolder);
    }
    installGit(app, file);
  }
  if (vendorFolder) {
    includeInContext(app, '.dockerignore', vendorFolder);
  }
  if (files.length === 0) {
    const packages = vendorFolder
      ? `Its build must have ${vendorFolder} when Yarn installs the dependencies. `
      : '';
    app.manualSteps.push(
      `Check the backend's image, for which no Dockerfile was found. ${packages}Add git to it. ${WITHOUT_GIT}`,
    );
  }
}

/** Makes the packed files available to each instruction that installs the dependencies. */
function copyPackages(app: App, file: string, folder: string): void {
  let text = app.read(file);
  const stages = parseStages(text);
  const lacking = stages.flatMap(({ instructions }) => {
    const index = instructions.findIndex(isYarnInstall);
    const earlier = instructions.slice(0, index);
    return index < 0 || hasFolder(earlier, folder, stages)
      ? []
      : instructions[index];
  });
  const isContextTheApp = stages
    .flatMap(({ instructions }) => listCopies(instructions))
    .some(({ from, sources }) => !from && sources.includes('yarn.lock'));
  const line = `COPY ${folder} ./${folder}`;
  for (const { args, start } of [...new Set(lacking)].reverse()) {
    if (isContextTheApp && !/\bcd |--cwd/.test(args)) {
      text = splice(text, start, `${line}\n`);
    } else {
      app.manualSteps.push(
        `Before the next build of ${file}, copy the packed files next to yarn.lock, before \`RUN ${args.replace(
          /^(--\S+ )*/,
          '',
        )}\`. Adjust the paths to your build context:\n  ${line}`,
      );
    }
  }
  app.write(file, text);
}

function isYarnInstall({ name, args }: Instruction): boolean {
  // `apk add yarn` installs Yarn itself, so only the start of a command counts.
  return (
    name === 'RUN' &&
    args
      .split(/&&|;/)
      .map(it => it.trim().replace(/^((--\S+|\w+=\S+|node|corepack) )*/, ''))
      .some(command => YARN_INSTALL.exec(command)?.index === 0)
  );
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
  const [manager, command] =
    Object.entries(GIT_COMMANDS).find(([name]) =>
      runs.some(({ args }) => args.split(' ').includes(name)),
    ) ?? [];
  app.manualSteps.push(
    manager
      ? `Unless its base image has git, add this to the last stage of ${file}, next to its other ${manager} commands. ${WITHOUT_GIT}\n  RUN ${command}`
      : `Unless its base image has git, add git to the last stage of ${file}, as "Add git" in docs/operations/prebuilt-images.md shows. A distroless image needs another base. ${WITHOUT_GIT}`,
  );
}
