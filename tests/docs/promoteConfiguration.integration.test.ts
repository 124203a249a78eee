import { until } from '@promotions/testkit/engine';
import { ImageRepository } from '@promotions/testkit/registry';
import { parse, stringify } from 'yaml';
import { useCompany } from '../guards/lib/Company';
import { FIRST_VERSION, overlayPath, STAGES } from '../guards/lib/teams';
import { Orders } from './lib/Orders';
import { readPage } from './lib/pages';

/*
 * Starts with the recipe, and then follows the guide. Git and the registry are
 * real. A verification task in staging stands in for Argo CD.
 */

const SETTINGS = 'base/settings.env';
const PROD_SETTINGS = 'base/prod.env';
const BROKEN = 'Break staging';

const company = useCompany({
  setUp: 'recipe',
  automatic: true,
  configure(promotions) {
    promotions.discovery = { interval: '1s' };
  },
});

let orders: Orders;
/** The IDs of the versions that the test has caused, oldest first. */
const versions: string[] = [];

const read = (stage: string, path: string) =>
  company.github.repo.file(`orders/${stage}/${path}`);

const readOverlay = async (stage: string) =>
  parse(await read(stage, 'kustomization.yaml'));

const readTag = async (stage: string) =>
  (await readOverlay(stage)).images[0].newTag;

const listVersions = async () =>
  (await orders.owner.listFreight(orders.id)).items.map(({ id }) => id);

async function waitForNewVersion(verifiedIn = 'staging') {
  const id = await until(async () =>
    (await listVersions()).find(it => !versions.includes(it)),
  );
  versions.push(id);
  await orders.waitUntilVerified(id, verifiedIn);
  return id;
}

async function pushImage(tag: string) {
  const [host, name] = company.imageOf('orders').split('/');
  await new ImageRepository(`http://${host}/v2/${name}`).image(tag);
}

/** Commits files of `orders`, or deletes those that are `null`. */
const commit = (files: Record<string, string | null>, message?: string) =>
  company.github.repo.commit(
    Object.fromEntries(
      Object.entries(files).map(([path, text]) => [`orders/${path}`, text]),
    ),
    { message },
  );

/** Approves the version for production, and merges its pull request. */
async function release(version: string) {
  const { repo } = company.github;
  const opened = repo.pulls.length;
  const promotion = await orders.request(version);
  await orders.approve(version);
  await until(() => repo.pulls.length > opened);
  await repo.merge(repo.pulls.length);
  expect(await orders.waitForEnd(promotion)).toBe('Succeeded');
  await orders.waitUntilVerified(version, 'prod');
}

async function copyBaseIntoOverlays() {
  const files: Record<string, string> = {};
  for (const stage of STAGES) {
    const overlay = { ...(await readOverlay(stage)), resources: ['base'] };
    files[overlayPath('orders', stage)] = stringify(overlay);
    for (const name of ['kustomization.yaml', 'deployment.yaml']) {
      files[`orders/${stage}/base/${name}`] = await read('base', name);
    }
  }
  await company.github.repo.commit(files);
}

function readGuideSpec() {
  const [{ text }] = readPage('docs/guides/promote-configuration.md').blocks;
  const { spec } = parse(
    text
      .replace(/https:\S+gitops.git/, company.github.cloneUrl)
      .replace(/git.example.com\S+/, `http://${company.imageOf('orders')}`),
  );
  const [, staging, prod] = spec.stages;
  for (const { steps } of [spec.promotion, prod.promotion]) {
    expect(steps.pop().uses).toBe('argocd-sync');
  }
  for (const stage of spec.stages) {
    delete stage.targets;
  }
  const isBroken = `freight.commits.config.subject == '${BROKEN}'`;
  spec.tasks.smoke = { steps: [{ uses: 'fail', if: isBroken }] };
  staging.verification = { tasks: [{ id: 'smoke', uses: 'task:smoke' }] };
  return spec;
}

/** The first version with a `config` commit. */
let first: string;

it('continues the pipeline of the recipe, with its grant and policies', async () => {
  orders = await Orders.find(company);
  await pushImage('1.4.0');
  await waitForNewVersion();
  // Adds the baseline.
  versions.push(...(await listVersions()).filter(id => id !== versions[0]));

  await copyBaseIntoOverlays();
  await company.declare('orders', spec => {
    delete spec.image;
    Object.assign(spec, readGuideSpec());
  });
  first = await waitForNewVersion();
  await release(first);

  const { stages } = await orders.owner.getBoard(orders.id);
  expect(stages.map(({ environment }) => environment?.name)).toEqual([
    'pre-production',
    'pre-production',
    'production',
  ]);
});

let good: string;

it('gives production the base that staging verified, and not a later one', async () => {
  await commit({ [SETTINGS]: 'POOL=10', [PROD_SETTINGS]: 'REPLICAS=3' });
  good = await waitForNewVersion();
  expect(await read('staging', SETTINGS)).toBe('POOL=10');
  await expect(read('prod', SETTINGS)).rejects.toThrow();

  await commit({ [SETTINGS]: 'POOL=0' }, BROKEN);
  const broken = await waitForNewVersion('dev');
  await until(async () => (await read('staging', SETTINGS)) === 'POOL=0');
  await expect(orders.request(broken)).rejects.toThrow(/staging/);

  await release(good);
  expect(await read('prod', SETTINGS)).toBe('POOL=10');
  expect(await read('prod', PROD_SETTINGS)).toBe('REPLICAS=3');
  expect(await readTag('prod')).toBe('1.4.0');
});

it('promotes a new image with the newest base, and overwrites edits of a copy', async () => {
  await commit({ [SETTINGS]: 'POOL=20', [PROD_SETTINGS]: null });
  await waitForNewVersion();
  await commit({ 'prod/base/stray.env': 'DEBUG=true' });
  await pushImage('1.5.0');
  await release(await waitForNewVersion());

  expect(await readTag('prod')).toBe('1.5.0');
  expect(await read('prod', SETTINGS)).toBe('POOL=20');
  await expect(read('prod', PROD_SETTINGS)).rejects.toThrow();
  await expect(read('prod', 'base/stray.env')).rejects.toThrow();
});

it('rolls back the image and the base, and keeps an edit of the overlay', async () => {
  const overlay = { ...(await readOverlay('prod')), namespace: 'shop' };
  await commit({ 'prod/kustomization.yaml': stringify(overlay) });
  await release(good);

  expect(await readTag('prod')).toBe('1.4.0');
  expect(await read('prod', SETTINGS)).toBe('POOL=10');
  expect(await read('prod', PROD_SETTINGS)).toBe('REPLICAS=3');
  expect(await readOverlay('prod')).toMatchObject({ namespace: 'shop' });
});

it('changes only the image for a version from before the set-up', async () => {
  await release(FIRST_VERSION);

  expect(await readTag('prod')).toBe(FIRST_VERSION);
  expect(await read('prod', SETTINGS)).toBe('POOL=10');
});

it('undoes the first change of the base with the first version', async () => {
  await release(first);

  await expect(read('prod', SETTINGS)).rejects.toThrow();
});

it('says at which step the readiness check stops', async () => {
  const { items } = await orders.owner.getStageReadiness(orders.id, 'prod');

  expect(items.map(({ message }) => message)).toContain(
    "This check only clones and writes the version, so it stops before step 'delete'.",
  );
});

it('puts an unreverted base into the next version, and none of its own commits', async () => {
  const getCommit = async (id: string) => {
    const { artifacts } = await orders.owner.getFreight(orders.id, id);
    return artifacts.find(({ kind }) => kind === 'commit');
  };
  const rolledBack = await getCommit(versions.at(-1)!);
  await pushImage('1.6.0');

  expect(await getCommit(await waitForNewVersion('dev'))).toEqual(rolledBack);
  expect((await listVersions()).sort()).toEqual([...versions].sort());
});
