import { PromotionsClient } from '@promotions/backstage-plugin-promotions-common';
import { readFile } from 'node:fs/promises';
import { setTimeout as sleep } from 'node:timers/promises';
import { parseAllDocuments } from 'yaml';

const CATALOG = require.resolve('../../catalog/fleet.yaml');
const TIMEOUT_MS = 300_000;
/** A policy promotes to `dev`. */
const MANUAL_STAGES = ['staging', 'prod'];

/**
 * Creates and promotes two versions of each templated component, as its CI and
 * a release manager would. Skips components that already have freight.
 */
export async function releaseFleet(backendUrl: string): Promise<void> {
  const token = await eventually('The backend', () => signIn(backendUrl));
  const api = new PromotionsClient({
    discoveryApi: { getBaseUrl: async () => `${backendUrl}/api/promotions` },
    token: async () => token,
  });
  const entities = parseAllDocuments(await readFile(CATALOG, 'utf8'));
  await Promise.all(
    entities.map(async (entity, n) => {
      const entityRef = `component:default/${entity.toJS().metadata.name}`;
      const { id } = await eventually(
        `The pipeline of ${entityRef}`,
        async () => (await api.listPipelines({ entityRef })).items[0],
      );
      if ((await api.listFreight(id)).items.length === 0) {
        const minor = `${1 + (n % 4)}.${n}`;
        await ship(api, id, `${minor}.0`, MANUAL_STAGES);
        await ship(api, id, `${minor}.1`, MANUAL_STAGES.slice(0, n % 3));
      }
    }),
  );
}

async function ship(
  api: PromotionsClient,
  id: string,
  version: string,
  stages: string[],
): Promise<void> {
  const { id: freight } = await api.createFreight(id, {
    artifacts: [{ kind: 'generic', name: 'app', version }],
  });
  const waitForPromotion = (stage: string) =>
    eventually(`Version ${version} in ${stage}`, async () => {
      const board = await api.getBoard(id);
      const run = board.stages.find(({ name }) => name === stage)?.run;
      return run?.freight === freight && run.state === 'Succeeded';
    });
  await waitForPromotion('dev');
  for (const stage of stages) {
    await api.createPromotion(id, { stage, freight });
    await waitForPromotion(stage);
  }
}

async function signIn(backendUrl: string): Promise<string> {
  const response = await fetch(`${backendUrl}/api/auth/demo/refresh`, {
    headers: { 'X-Demo-User': 'user:default/rolf' },
  });
  return (await response.json()).backstageIdentity.token;
}

/** Retries, because calls fail while the backend is starting. */
async function eventually<T>(
  description: string,
  attempt: () => Promise<T>,
): Promise<T> {
  const end = Date.now() + TIMEOUT_MS;
  while (Date.now() < end) {
    const result = await attempt().catch(() => undefined);
    if (result) {
      return result;
    }
    await sleep(1000);
  }
  throw new Error(`${description} was not ready in time.`);
}
