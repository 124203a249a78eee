import { git } from '@promotions/testkit/git';
import { mkdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { parse, stringify } from 'yaml';
import { runCli } from '../../../packages/cli/src/__testUtils__/runCli';
import { readPage } from '../../docs/lib/pages';
import { readProtection } from '../../docs/lib/protection';
import { COMPONENTS, component, sourceUrl } from './teams';

/** Parsed YAML, which tests edit freely. */
export type Yaml = any;

interface Servers {
  /** An empty folder. */
  folder: string;
  /** The clone URL of the GitOps repository, and the folder that serves it. */
  repository: { url: string; directory: string };
  imageOf(component: string): string;
}

/** Produces the `promotions` configuration, and each component's document. */
type SetUp = (
  servers: Servers,
) => Promise<{ promotions: Yaml; documents: Record<string, Yaml> }>;

/** Runs the real command for each team. All write to one configuration file. */
const init: SetUp = async ({ folder: cwd, repository }) => {
  await git(['clone', '--quiet', repository.directory, 'gitops'], { cwd });
  const read = async (...path: string[]) =>
    parse(await readFile(join(cwd, ...path), 'utf8'));
  const documents: Record<string, Yaml> = {};
  for (const name of COMPONENTS) {
    const source = { cwd: join(cwd, name) };
    await mkdir(source.cwd);
    await git(['init', '--quiet'], source);
    await git(['remote', 'add', 'origin', `${sourceUrl(name)}.git`], source);
    const catalog = join(name, 'catalog-info.yaml');
    const { apiVersion, kind, spec } = component(name);
    await writeFile(
      join(cwd, catalog),
      stringify({ apiVersion, kind, metadata: { name }, spec }),
    );
    const { code, stderr } = await runCli(
      [
        'init',
        name,
        'gitops',
        '--no-cluster',
        '--catalog',
        catalog,
        '--repository',
        repository.url,
      ],
      { cwd },
    );
    if (code !== 0) {
      throw new Error(stderr);
    }
    documents[name] = await read(name, 'promotions.yaml');
  }
  const { promotions } = await read('app-config.promotions.yaml');
  return { promotions, documents };
};

const GITOPS = 'https://git.example.com/acme/gitops.git';

/** Copies the page for each team, with the test's addresses and without Argo CD. */
const recipe: SetUp = async ({ repository, imageOf }) => {
  const { blocks } = readPage('docs/guides/gitops-recipe.md');
  const blockWith = (line: RegExp, name: string) =>
    parse(
      blocks
        .find(({ text }) => line.test(text))!
        .text.replaceAll(GITOPS, repository.url)
        .replace(
          /(https:\/\/)?git\.example\.com\/acme\/orders$/gm,
          `http://${imageOf(name)}`,
        )
        .replaceAll('orders', name),
    );
  const configs = COMPONENTS.map(
    name => blockWith(/^promotions:$/m, name).promotions,
  );
  const documents = COMPONENTS.map(name => {
    const document = blockWith(/^kind: Pipeline$/m, name);
    delete document.spec.promotion.argocd;
    return [name, document];
  });
  return {
    promotions: {
      ...readProtection(text => text.replaceAll(GITOPS, repository.url)),
      grants: configs.flatMap(({ grants }) => grants),
    },
    documents: Object.fromEntries(documents),
  };
};

export const SET_UPS = { init, recipe };
