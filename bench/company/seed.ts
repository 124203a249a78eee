import { commitIn } from '@promotions/testkit/git';
import { Company } from './Company';
import {
  manifests,
  Mode,
  RELEASE_POLICY,
  Stage,
  STAGES,
  tagOf,
} from './recipe';
import { forEachLimited, within } from './wait';

/** Number of versions that each pipeline has at the start. */
export const VERSIONS = 10;

const NEWEST = VERSIONS - 1;
const CONCURRENCY = 8;
const POLL_MS = 500;
/** All components reach prod at about the same time, so the first wait lasts for the whole seeding. */
const TIMEOUT_SECONDS = 4 * 3_600;

async function waitFor(what: string, condition: () => unknown) {
  if (!(await within(TIMEOUT_SECONDS, condition, POLL_MS))) {
    throw new Error(`Timed out waiting for ${what}.`);
  }
}

/**
 * Creates the snapshot of a company through the public API. Every stage has
 * been promoted to the newest version with its own commit. The first component
 * is released twice, so that it can be rolled back.
 */
export async function seed(
  size: number,
  mode: Mode,
  snapshot: string,
): Promise<void> {
  const company = await Company.start(size, mode);
  const [first, ...others] = company.components;
  const tagImage = await fillRegistryAndGit(company);
  await company.startBackend({
    promotions: true,
    overrides: { policies: [RELEASE_POLICY] },
  });
  await waitFor('the pipelines', async () => {
    // A pipeline gets its name when its document has been read.
    await company.findPipelines();
    return company.components.every(name => company.pipelines.has(name));
  });
  await addVersions(company, tagImage);
  console.log(`Seeded ${size * VERSIONS} versions.`);

  const argoCd = await company.startArgoCd({ onlyChanged: true });
  await release(company, first, NEWEST - 1);
  await release(company, first, NEWEST);
  await company.stopBackend();

  await releaseAutomatically(company, others);
  console.log(`Released ${size} components.`);
  await argoCd.stop();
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
    const version = NEWEST - 1;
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
    forEachLimited(components, CONCURRENCY, component =>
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

async function releaseAutomatically(company: Company, components: string[]) {
  const policies = [{ name: 'seed', stages: STAGES, autoPromotion: true }];
  await company.startBackend({ promotions: true, overrides: { policies } });
  for (const component of components) {
    await waitFor(`${component} in prod`, async () => {
      const { items } = await company.client.listPromotions(
        company.pipelines.get(component)!,
        { stage: 'prod', phase: 'Succeeded' },
      );
      return items.length > 0;
    });
    await waitForVerification(company, component, 'prod');
  }
  await company.stopBackend();
}

function waitForVerification(
  company: Company,
  component: string,
  stage: Stage,
) {
  return waitFor(`the verification of ${component} in ${stage}`, async () => {
    const id = company.pipelines.get(component)!;
    const { stages } = await company.client.getBoard(id);
    return stages[STAGES.indexOf(stage)].conditions.some(
      ({ type, status }) => type === 'Verified' && status === 'True',
    );
  });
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
    await waitForVerification(company, component, stage);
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
