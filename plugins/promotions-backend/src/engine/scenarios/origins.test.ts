import { RunningBackend, startBackend } from '@promotions/testkit/backend';
import { until } from '@promotions/testkit/engine';

const STEPS =
  "promotion: { steps: [{ uses: compose-output, with: { tag: '${{ freight.version }}' } }] }";

const documentWith = (origins: string, stages = `[{ name: prod, ${STEPS} }]`) =>
  `{ apiVersion: promotions/v1alpha1, kind: Pipeline, metadata: { name: shop },
  spec: { origins: [${origins}], stages: ${stages} } }`;

const HOTFIX = '{ name: release }, { name: hotfix, alternativeTo: release }';

const documents = {
  undeclared: documentWith('{ name: release }, { name: hotfix }'),
  renamed: documentWith('{ name: app }'),
  rediscovered: documentWith('{ name: app }'),
  split: documentWith('{ name: app }'),
  patched: documentWith(HOTFIX),
  demoted: documentWith('{ name: app }'),
  restarted: documentWith('{ name: app }'),
  removed: documentWith('{ name: app }, { name: db }'),
  numbered: documentWith(
    HOTFIX,
    `[{ name: auto, freight: [{ origin: release }, { origin: hotfix }], ${STEPS} }]`,
  ),
  following: documentWith(
    HOTFIX,
    `[
    { name: staging, freight: [{ origin: release }], ${STEPS} },
    { name: auto, freight: [
        { origin: release, sources: { stages: [staging], selection: MatchUpstream } },
        { origin: hotfix, sources: { direct: true } }],
      promotion: { steps: [{ uses: compose-output, with: {
        line: '\${{ freight.origins.release.version }}', from: '\${{ freight.origin }}' } }] } }]`,
  ),
};

let backend: RunningBackend;

beforeAll(async () => {
  backend = await startBackend({
    documents,
    config: {
      promotions: {
        policies: [{ name: 'auto', stages: ['auto'], autoPromotion: true }],
      },
    },
  });
});

afterAll(() => backend?.stop());

async function open(name: keyof typeof documents) {
  const { client } = backend;
  const entityRef = `component:default/${name}`;
  const [{ id }] = (await client.listPipelines({ entityRef })).items;
  const build = async (origin: string, tag: string, image = name as string) => {
    const artifacts = [{ kind: 'image' as const, repository: image, tag }];
    return (await client.createFreight(id, { origin, artifacts })).id;
  };
  const verified = (freight: string, stage: string) =>
    until(
      async () =>
        stage in (await client.getFreight(id, freight)).status.verifiedIn,
    );
  return {
    id,
    client,
    build,
    verified,
    async promote(freight: string, stage = 'prod') {
      await client.createPromotion(id, { stage, freight });
      await verified(freight, stage);
      return freight;
    },
    async edit(origins: string, stages?: string) {
      documents[name] = documentWith(origins, stages);
      await client.refreshPipeline(id);
    },
    stage: async (index = 0) => (await client.getBoard(id)).stages[index],
    /** Versions in the first stage, with the number of newer ones. */
    async matrix() {
      const { items } = await client.getMatrix();
      return items.find(row => row.pipelineId === id)!;
    },
    async states(tag: string) {
      const { items } = await client.findVersions({ search: tag });
      const hit = items.find(({ pipeline }) => pipeline.id === id)!;
      return hit.freight[0].places.map(({ state }) => state);
    },
  };
}

it('shows only the last deployment of an image, and joins its origins once they are alternatives', async () => {
  const shop = await open('undeclared');
  const release = await shop.promote(await shop.build('release', '1.9.0'));
  const next = await shop.build('release', '2.0.0');
  const hotfix = await shop.promote(await shop.build('hotfix', '1.9.1'));

  expect((await shop.stage()).overwritten).toEqual([release]);
  expect(await shop.states('1.9.0')).toEqual(['ran']);
  expect(await shop.states('1.9.1')).toEqual(['runs']);
  expect(JSON.stringify(await shop.matrix())).not.toContain('1.9.0');

  await shop.client.setHold(shop.id, { stage: 'prod', origin: 'hotfix' });
  await shop.edit(HOTFIX);
  await until(async () => (await shop.stage()).current.length === 1);
  expect(await shop.stage()).toMatchObject({
    current: [{ origin: 'release', freight: hotfix }],
    holds: [{ origin: 'release' }],
    suggestion: { freight: next },
    rollback: { freight: release },
  });
  const { items } = await shop.client.listFreight(shop.id, {
    origin: 'hotfix',
  });
  expect(items).toMatchObject([{ id: hotfix, via: 'hotfix' }]);
});

it('replaces the version of a renamed origin, and can roll back to it', async () => {
  const shop = await open('renamed');
  const old = await shop.promote(await shop.build('app', '1.0.0'));
  await shop.client.setHold(shop.id, { stage: 'prod', origin: 'app' });
  await shop.edit('{ name: web }');
  expect(await shop.states('1.0.0')).toEqual(['runs']);

  const next = await shop.promote(await shop.build('web', '1.1.0'));
  expect(await shop.stage()).toMatchObject({
    current: [{ origin: 'web', freight: next }],
    holds: [{ origin: 'web' }],
    rollback: { freight: old, verdict: 'Eligible' },
  });
  expect(await shop.states('1.0.0')).toEqual(['ran']);
  expect(JSON.stringify(await shop.matrix())).not.toContain('1.0.0');
});

it('keeps one copy of a version that a renamed origin finds again', async () => {
  const shop = await open('rediscovered');
  const old = await shop.promote(await shop.build('app', '1.0.0'));
  const next = await shop.build('app', '1.1.0');
  await shop.edit('{ name: web }');

  expect(await shop.build('web', '1.1.0')).toBe(next);
  expect(await shop.build('web', '1.1.0')).toBe(next);
  expect((await shop.client.listFreight(shop.id)).items).toHaveLength(2);
  expect(await shop.stage()).toMatchObject({
    current: [{ origin: 'web', freight: old }],
    suggestion: { freight: next },
  });
});

it('keeps one copy if the renamed origin has an alternative', async () => {
  const shop = await open('patched');
  const release = await shop.promote(await shop.build('release', '1.0.0'));
  await shop.promote(await shop.build('hotfix', '1.0.1'));
  await shop.edit(HOTFIX.replaceAll('release', 'main'));

  expect(await shop.build('main', '1.0.0')).toBe(release);
});

it('does not give one part of a split origin the versions of the other', async () => {
  const shop = await open('split');
  await shop.build('app', '1.9.0');
  const nightly = await shop.build('app', '2.0.0-nightly.7');
  await shop.edit('{ name: stable }, { name: nightly }');
  await shop.build('stable', '1.9.0');

  const { origin, via } = await shop.client.getFreight(shop.id, nightly);
  expect(via ?? origin).toBe('app');
});

it('does not suggest a higher version of a renamed origin', async () => {
  const shop = await open('restarted');
  await shop.promote(await shop.build('app', '5.0.0'));
  await shop.edit('{ name: web }');
  await shop.promote(await shop.build('web', '0.1.0'));
  const next = await shop.build('web', '0.2.0');
  expect((await shop.stage()).suggestion?.freight).toBe(next);
});

it('retires a removed origin', async () => {
  const shop = await open('removed');
  const app = await shop.promote(await shop.build('app', '3.0.0'));
  await shop.promote(await shop.build('db', '16.1.0', 'postgres'));
  expect((await shop.stage()).overwritten).toBeUndefined();
  await shop.edit('{ name: app }');

  await until(async () => (await shop.stage()).current.length === 1);
  expect((await shop.stage()).current).toMatchObject([{ freight: app }]);
  expect(await shop.states('16.1.0')).toEqual(['ran']);
  expect((await shop.client.listTimeline(shop.id)).items).toContainEqual(
    expect.objectContaining({ kind: 'origin.retired', stage: 'prod' }),
  );
});

it('follows an upstream stage back, but does not undo a hotfix', async () => {
  const shop = await open('following');
  const release = await shop.build('release', '4.0.0');
  await shop.verified(await shop.promote(release, 'staging'), 'auto');
  const hotfix = await shop.build('hotfix', '4.0.1');
  await shop.verified(hotfix, 'auto');

  const { lastPromotion, promotion, queue } = await shop.stage(1);
  expect([promotion, queue]).toEqual([undefined, []]);
  const { steps } = await shop.client.getPromotion(lastPromotion!.id);
  expect(steps[0].output).toEqual({ line: '4.0.1', from: 'hotfix' });
  expect((await shop.stage()).suggestion).toMatchObject({ freight: release });

  const next = await shop.build('release', '4.1.0');
  await shop.verified(await shop.promote(next, 'staging'), 'auto');
  expect((await shop.stage(1)).current).toMatchObject([{ freight: next }]);

  await shop.promote(release, 'staging');
  await until(async () => (await shop.stage(1)).current[0].freight !== next);
});

it('does not bring back the release that a lower hotfix replaced', async () => {
  const shop = await open('numbered');
  await shop.verified(await shop.build('release', '1042'), 'auto');
  const hotfix = await shop.promote(await shop.build('hotfix', '7'), 'auto');
  await shop.client.liftHold(shop.id, { stage: 'auto', origin: 'release' });
  expect(await shop.stage()).toMatchObject({
    current: [{ freight: hotfix }],
    suggestion: { freight: hotfix },
    holds: [],
    queue: [],
  });
  await shop.verified(await shop.build('release', '1043'), 'auto');
});

it('does not turn releases into hotfixes if their origin becomes an alternative', async () => {
  const shop = await open('demoted');
  await shop.promote(await shop.build('app', '1.9.0'));
  const release = await shop.build('app', '2.0.0');
  const patch = await shop.build('app', '1.9.1');
  await shop.edit(
    '{ name: release }, { name: app, alternativeTo: release }',
    `[{ name: prod, freight: [{ origin: release }, { origin: app }], ${STEPS},
      gates: [{ name: sign-off, appliesTo: Releases, approval: { count: 1 } }] }]`,
  );
  await until(async () => (await shop.stage()).current[0].origin === 'release');
  const signOff = async (freight: string) => {
    const query = { stage: 'prod', freight };
    const { items } = await shop.client.getDecisions(shop.id, query);
    return items[0].requirements.find(({ id }) => id === 'sign-off')?.status;
  };
  expect(await signOff(release)).toBe('Waiting');
  expect(await signOff(patch)).toBe('Met');
});
