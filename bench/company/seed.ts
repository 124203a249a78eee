import { commitIn } from '@promotions/testkit/git';
import { Company } from './Company';
import {
  manifests,
  RELEASE_POLICY,
  Stage,
  STAGES,
  PLACEHOLDER,
  tagOf,
} from './recipe';
import { forEachLimited, within } from './wait';

/** Number of versions that each pipeline has at the start. */
export const VERSIONS = 10;

const NEWEST = VERSIONS - 1;
const CONCURRENCY = 8;
const TIMEOUT_SECONDS = 900;

/** Polling would compete with the seeding. */
const NO_POLLING = { discovery: { interval: { hours: 24 } } };

async function waitFor(what: string, condition: () => unknown) {
  if (!(await within(TIMEOUT_SECONDS, condition, 2_000))) {
    throw new Error(`Timed out waiting for ${what}.`);
  }
}

/**
 * Creates the snapshot of a company through the public API. Every stage has
 * been promoted to the newest version, which is also in git.
 *
 * Only the first component is released with its real steps, twice, so that it
 * can be rolled back. The others are released with a placeholder step and get
 * the recipe afterwards, which is several times faster.
 */
export async function seed(size: number, snapshot: string): Promise<void> {
  const company = await Company.start(size);
  const [first, ...others] = company.components;
  const tagImage = await fillRegistryAndGit(company);
  await company.serveDocuments(others);
  await company.startBackend({
    promotions: true,
    overrides: { ...NO_POLLING, policies: [RELEASE_POLICY] },
  });
  await waitFor(
    'the pipelines',
    async () => (await company.findPipelines()).length === size,
  );
  await addVersions(company, tagImage);
  console.log(`Seeded ${size * VERSIONS} versions.`);

  await company.branch.follow();
  const argoCd = company.startArgoCd([first]);
  await release(company, first, NEWEST - 1);
  await release(company, first, NEWEST);
  await argoCd.stop();
  await company.stopBackend();

  await releaseWithPlaceholders(company, others);
  console.log(`Released ${size} components.`);
  await switchToRecipe(company);
  await company.stop(snapshot);
}

/**
 * The first poll takes only the newest tag, so only version 0 is tagged here.
 * Returns a function that tags the others.
 */
async function fillRegistryAndGit(company: Company) {
  const { components, host } = company;
  const files: Record<string, string> = {};
  const images = new Map<string, object>();
  const push = (component: string, version: number, tag?: string) =>
    company.images(component).manifest(tag, {
      ...images.get(component),
      annotations: { 'org.opencontainers.image.version': tagOf(version) },
    });
  await forEachLimited(components, CONCURRENCY, async component => {
    const repository = company.images(component);
    const { mediaType } = await repository.image(tagOf(0));
    const response = await fetch(`${repository.api}/manifests/${tagOf(0)}`, {
      headers: { accept: mediaType },
    });
    images.set(component, await response.json());
    const version = component === components[0] ? NEWEST - 1 : NEWEST;
    const { digest } = await push(component, version);
    Object.assign(
      files,
      manifests(host, component, { newTag: tagOf(version), digest }),
    );
  });
  await company.repositories.create('gitops', async bare => {
    await commitIn(bare, { branch: 'main', files, message: 'Add services' });
  });
  return (component: string, version: number) =>
    push(component, version, tagOf(version));
}

async function addVersions(
  company: Company,
  tagImage: (component: string, version: number) => Promise<unknown>,
): Promise<void> {
  const { client, components, pipelines } = company;
  const discover = (count: number) =>
    forEachLimited(components, 1, component =>
      waitFor(`the versions of ${component}`, async () => {
        const { items } = await client.listFreight(pipelines.get(component)!);
        if (items.length < count) {
          await company.sendRegistryWebhook(component);
        }
        return items.length === count;
      }),
    );
  await discover(1);
  await forEachLimited(components, CONCURRENCY, async component => {
    for (let version = 1; version < VERSIONS; version++) {
      await tagImage(component, version);
    }
    await company.sendRegistryWebhook(component);
  });
  await discover(VERSIONS);
}

async function releaseWithPlaceholders(company: Company, components: string[]) {
  const policies = [{ name: 'seed', stages: STAGES, autoPromotion: true }];
  await company.startBackend({
    promotions: true,
    overrides: { ...NO_POLLING, policies },
  });
  for (const component of components) {
    await waitFor(`${component} in prod`, async () => {
      const { items } = await company.client.listPromotions(
        company.pipelines.get(component)!,
        { stage: 'prod', phase: 'Succeeded' },
      );
      return items.length > 0;
    });
  }
  await company.stopBackend();
}

/** Also replaces the stored times of the next polls, which are a day away. */
async function switchToRecipe(company: Company): Promise<void> {
  const requests = async () =>
    (await company.servers.call('requests')).registryRequests;
  const before = await requests();
  await company.serveDocuments();
  await company.startBackend({ promotions: true });
  await waitFor('the documents', async () =>
    (
      await company.findPipelines()
    ).every(({ description }) => description !== PLACEHOLDER),
  );
  await forEachLimited(company.components, CONCURRENCY, component =>
    company.sendRegistryWebhook(component),
  );
  await waitFor('a poll of each image', async () => {
    const now = await requests();
    return company.components.every(name => now[name] !== before[name]);
  });
  await company.stopBackend();
}

async function release(company: Company, component: string, version: number) {
  const { client } = company;
  const id = company.pipelines.get(component)!;
  const freight = tagOf(version);
  const promote = async (stage: Stage) => {
    const { promotion } = await client.createPromotion(id, { stage, freight });
    await waitFor(`${component} in ${stage}`, async () => {
      const { phase, message, finishedAt } = await client.getPromotion(
        promotion!.id,
      );
      if (finishedAt && phase !== 'Succeeded') {
        throw new Error(`A promotion of ${component} ended with: ${message}`);
      }
      return finishedAt;
    });
    await waitFor(`the verification of ${component} in ${stage}`, async () => {
      const { stages } = await client.getBoard(id);
      return stages[STAGES.indexOf(stage)].conditions.some(
        ({ type, status }) => type === 'Verified' && status === 'True',
      );
    });
  };
  await promote('dev');
  await promote('staging');
  await company.approver.approve(id, {
    stage: 'prod',
    freight,
    gate: 'release/release',
    decision: 'approve',
  });
  await promote('prod');
}
