import { App } from './App';
import { VENDOR } from './manifests';

/** Where Backstage puts the Dockerfiles of its host build and multi-stage build. */
const DOCKERFILES = ['packages/backend/Dockerfile', 'Dockerfile'];

const YARN_INSTALL =
  /^[^#\n]*\syarn (install|workspaces focus|--immutable)|^RUN (--\S+ +)*(.*&& *)?yarn$/m;

interface Edit {
  done: RegExp;
  /** The text after which to add, which must occur once in the stage. */
  after: RegExp;
  added: string;
  manualStep: string;
}

const INSTALL_GIT: Edit = {
  done: /^[^#\n]*\sgit(\s|$)/m,
  after: /apt-get install .*libsqlite3-dev/,
  added: ' git ca-certificates',
  manualStep: 'install git in the final image',
};

const COPY_PACKAGES: Edit = {
  done: /^COPY .*\bvendor\b/m,
  after: /^COPY .*--chown=node:node \S*backstage\.json +\.\/$/m,
  added: `\nCOPY --chown=node:node ${VENDOR} ./${VENDOR}`,
  manualStep: `copy ${VENDOR} before Yarn installs the dependencies`,
};

/** Adds git to the backend's image, and the packed files if the app has them. */
export function updateDockerfiles(app: App, isVendored: boolean): void {
  const files = DOCKERFILES.filter(file => app.has(file));
  for (const file of files) {
    const stages = app.read(file).split(/^(?=FROM\s)/m);
    const manualSteps = new Set<string>();
    const apply = (index: number, { done, after, added, manualStep }: Edit) => {
      if (done.test(stages[index])) {
        return;
      }
      if (stages[index].match(new RegExp(after, 'gm'))?.length === 1) {
        stages[index] = stages[index].replace(after, `$&${added}`);
      } else {
        manualSteps.add(`In ${file}, ${manualStep}.`);
      }
    };
    apply(stages.length - 1, INSTALL_GIT);
    for (const [index, stage] of stages.entries()) {
      if (isVendored && YARN_INSTALL.test(stage)) {
        apply(index, COPY_PACKAGES);
      }
    }
    app.write(file, stages.join(''));
    app.manualSteps.push(...manualSteps);
  }
  if (files.length === 0) {
    const edits = isVendored ? [INSTALL_GIT, COPY_PACKAGES] : [INSTALL_GIT];
    const steps = edits.map(it => it.manualStep).join(', and ');
    app.manualSteps.push(`In the backend's Dockerfile, ${steps}.`);
  }
}
