import { until } from '@promotions/testkit/engine';
import { TestServer } from '@promotions/testkit/net';
import { Shop, startShop, writeToGit } from './Shop';

const VERSION = '${{ freight.version }}';

let shop: Shop;

beforeAll(async () => {
  shop = await startShop({
    pipelines({ git, registry }) {
      const writing = (content: string, first: object[] = []) => ({
        stages: ['dev', 'prod'].map(name => ({
          name,
          promotion: { steps: [...first, ...writeToGit(git, content)] },
        })),
      });
      const subscribed = (name: string) => ({
        ...writing(VERSION),
        origins: [
          {
            name: 'app',
            subscriptions: [
              { image: { repository: `${registry}/acme/${name}` } },
            ],
          },
        ],
      });
      const manual = { stages: [{ ...writing(VERSION).stages[1] }] };
      const inProduction = (name: string, more = {}) => ({
        stages: [
          {
            ...writing(VERSION).stages[0],
            name,
            environment: 'production',
            ...more,
          },
        ],
      });
      const build = { uses: 'publish-event', with: { topic: 'build' } };
      return {
        late: writing('${{ freight.images.late.digest }}'),
        queued: manual,
        forced: manual,
        denied: manual,
        refused: { stages: [{ ...manual.stages[0], gates: [{ wait: '1h' }] }] },
        gated: {
          stages: [
            {
              ...manual.stages[0],
              gates: [{ dependency: { relation: 'dependsOn', stage: 'prod' } }],
            },
          ],
        },
        allowed: writing(VERSION),
        skipped: writing(VERSION),
        back: manual,
        built: writing(VERSION, [build]),
        commit: writing('${{ freight.commits.config.id }}'),
        returning: manual,
        rebuilt: subscribed('rebuilt'),
        aliased: {
          ...subscribed('aliased'),
          ...writing(`${VERSION}\nalias: \${{ freight.alias }}`),
        },
        mistyped: subscribed('mistyped'),
        bound: inProduction('dev'),
        abandoned: inProduction('dev'),
        approved: inProduction('prod', {
          gates: [{ name: 'release', approval: {} }],
        }),
        deleted: subscribed('deleted'),
      };
    },
    config: () => ({ environments: [{ name: 'production' }] }),
  });
});
afterAll(() => shop?.stop());

function create(pipeline: string, tag: string, more: object = {}) {
  const repository = shop.imageOf(pipeline);
  return shop.client.createFreight(pipeline, {
    artifacts: [{ kind: 'image', repository, tag }],
    ...more,
  });
}

const written = (pipeline: string, stage: string, value: string) =>
  until(
    async () => (await shop.inGit(pipeline, stage)) === `version: ${value}`,
  );

describe('an image that was not pushed', () => {
  it('makes a policy and a job wait, and is released with its digest once it exists', async () => {
    const image = `${shop.imageOf('late')}:1.0.0`;
    const job = shop.cli(`create-version late --image ${image} --wait-for dev`);
    await until(async () =>
      job.output.stderr.includes('is waiting to enter dev'),
    );
    expect(job.output.stderr).toContain(`The image ${image} does not exist.`);
    const { suggestion, promotion } = await shop.stage('late', 'dev');
    expect(suggestion?.verdict).toBe('Waiting');
    expect(promotion).toBeUndefined();
    expect((await shop.cli('why late dev').result).stdout).toContain(
      'Push the missing artifact',
    );

    const digest = await shop.push('late', '1.0.0');

    expect(await job.result).toMatchObject({ code: 0 });
    expect(await shop.inGit('late', 'dev')).toBe(`version: ${digest}`);
  });

  it('queues a plain request of the API', async () => {
    const { id: freight } = await create('queued', '1.0.0');
    const { promotion } = await shop.client.createPromotion('queued', {
      stage: 'prod',
      freight,
    });
    expect(promotion).toMatchObject({
      phase: 'Pending',
      request: { state: 'waiting' },
    });

    await shop.push('queued', '1.0.0');

    await written('queued', 'prod', '1.0.0');
  });

  it('neither outdates a request in an environment, nor pauses automation', async () => {
    const image = `${shop.imageOf('bound')}:1.0.0`;
    const job = shop.cli(
      `create-version bound --image ${image} --promote-to dev`,
    );
    await shop.stageWhen('bound', 'dev', it => it.queue.length);
    for (const line of ['status bound', 'why bound dev']) {
      const { stdout } = await shop.cli(line).result;
      expect(stdout).toContain('Waiting until it is pushed');
      expect(stdout).not.toContain('Also:');
    }

    await shop.push('bound', '1.0.0');

    expect(await job.result).toMatchObject({ code: 0 });
    await shop.push('bound', '1.1.0');
    await create('bound', '1.1.0');
    await written('bound', 'dev', '1.1.0');
  });

  it('lets a policy promote a newer version while a request waits', async () => {
    const { id: freight } = await create('abandoned', '1.0.0');
    await shop.client.createPromotion('abandoned', { stage: 'dev', freight });

    await shop.push('abandoned', '1.1.0');
    await create('abandoned', '1.1.0');

    await written('abandoned', 'dev', '1.1.0');
    const { queue } = await shop.stageWhen(
      'abandoned',
      'dev',
      it => it.current.length,
    );
    expect(queue).toEqual([]);
  });

  it('needs another approval once it exists', async () => {
    const freight = '1.0.0';
    const image = `${shop.imageOf('approved')}:${freight}`;
    await shop.cli(`create-version approved --image ${image}`).result;
    await shop.cli('promote approved prod 1.0.0 --request').result;
    const approve = () =>
      shop.client.approve('approved', {
        stage: 'prod',
        freight,
        gate: 'release',
        decision: 'approve',
      });
    await approve();
    await shop.stageWhen(
      'approved',
      'prod',
      it => it.queue[0].request?.state === 'waiting',
    );

    await shop.push('approved', '1.0.0');
    await create('approved', '1.0.0');

    await shop.stageWhen(
      'approved',
      'prod',
      it => it.queue[0].request?.state === 'needsApproval',
    );
    expect(await shop.inGit('approved', 'prod')).toBeUndefined();
    await approve();
    await written('approved', 'prod', '1.0.0');
  });

  it('is released with --force', async () => {
    await create('forced', '1.0.0');
    const { code, stderr } = await shop.cli(
      'promote forced prod 1.0.0 --force --wait',
    ).result;
    expect(code).toBe(0);
    expect(stderr).toContain('for all stages');
    expect(await shop.inGit('forced', 'prod')).toBe('version: 1.0.0');
  });

  it('is released with --force alone, although later requirements were not evaluated', async () => {
    await create('gated', '1.0.0');
    const { code } = await shop.cli('promote gated prod 1.0.0 --force').result;
    expect(code).toBe(0);
    await written('gated', 'prod', '1.0.0');
  });

  it('is not allowed by a --force that is refused', async () => {
    const { id } = await create('refused', '1.0.0');
    const { code } = await shop.cli('promote refused prod 1.0.0 --force')
      .result;
    expect(code).not.toBe(0);
    const { missing } = await shop.client.getFreight('refused', id);
    expect(missing).not.toHaveProperty('allowedBy');
  });

  it('names the permission that --force lacks', async () => {
    await create('denied', '1.0.0');
    const { origin } = new URL(shop.backend.baseUrl);
    const error = { name: 'NotAllowedError', message: 'Not allowed.' };
    /** Simulates a permission policy that denies updates of versions. */
    const proxy = await TestServer.start(
      async ({ method, path, headers, body }) => {
        if (method === 'PATCH') {
          return { status: 403, body: JSON.stringify({ error }) };
        }
        const response = await fetch(origin + path, {
          method,
          headers: {
            authorization: headers.authorization!,
            'content-type': 'application/json',
          },
          body: body || undefined,
        });
        return { status: response.status, body: await response.text() };
      },
    );

    const { stderr } = await shop
      .cli('promote denied prod 1.0.0 --force', proxy.url)
      .result.finally(() => proxy.stop());

    expect(stderr).toMatch(/promotions.freight.create.* is still pending/);
  });

  it('is confirmed once for all stages', async () => {
    await create('allowed', '1.0.0', { allowMissing: true });
    await written('allowed', 'dev', '1.0.0');
    const { suggestion } = await shop.stageWhen(
      'allowed',
      'prod',
      it => it.suggestion?.verdict === 'Eligible',
    );
    expect(suggestion!.notes).toMatchObject([{ kind: 'unproven' }]);
  });

  it('does not hold back a lower version that exists', async () => {
    await create('skipped', '11.0.0');
    await shop.push('skipped', '1.1.0');
    await create('skipped', '1.1.0');
    await written('skipped', 'dev', '1.1.0');
    const { findings } = await shop.stage('skipped', 'dev');
    expect(findings!.map(it => it.kind)).not.toContain('heldBack');
  });

  it('only warns a rollback', async () => {
    await create('back', '1.0.0');
    await shop.push('back', '2.0.0');
    await create('back', '2.0.0');
    await shop.cli('promote back prod 2.0.0 --wait').result;

    const { code, stderr } = await shop.cli('rollback back prod 1.0.0 --wait')
      .result;

    expect(stderr).toMatch(/Warning: The image \S+:1.0.0 does not exist./);
    expect(code).toBe(0);
  });

  it('only warns a stage whose steps may build it', async () => {
    await create('built', '1.0.0');
    const { lastPromotion } = await shop.stageWhen(
      'built',
      'dev',
      it => it.lastPromotion,
    );
    expect(lastPromotion?.startedAt).toBeDefined();
    const query = { stage: 'prod', freight: lastPromotion!.freight[0] };
    const { items } = await shop.client.getDecisions('built', query);
    expect(items[0].notes).toMatchObject([
      { kind: 'missingArtifact' },
      { kind: 'unproven' },
    ]);
  });
});

it('says that a rollback skips a deleted tag, and warns of a baseline that does not exist', async () => {
  await shop.remote.commit('Begin', { 'deleted/dev.yaml': 'version: 0.9.0' });
  const digests: string[] = [];
  for (const tag of ['1.0.0', '1.1.0']) {
    digests.push(await shop.push('deleted', tag));
    await written('deleted', 'dev', tag);
  }
  await shop.deleteImage('deleted', digests[0]);
  await until(
    async () => (await shop.client.getFreight('deleted', '1.0.0')).withdrawn,
  );
  const { rollback } = await shop.stageWhen(
    'deleted',
    'dev',
    it => !it.promotion,
  );
  expect(rollback?.notes).toMatchObject([{ kind: 'missingArtifact' }]);

  const { code, stderr } = await shop.cli('rollback deleted dev --wait').result;

  expect(stderr).toContain('Skipping 1.0.0. Tag 1.0.0 was deleted');
  expect(stderr).toMatch(/Warning: The image \S+:0.9.0 does not exist./);
  expect(code).toBe(0);
  const image = `${shop.imageOf('deleted')}:1.0.0`;
  const { stdout } = await shop.cli(`create-version deleted --image ${image}`)
    .result;
  expect(stdout).toContain('Version 1.0.0 was removed at source. Tag 1.0.0');
});

it('waits for a commit that does not exist, and warns of it in the form', async () => {
  const request = (commit: string) => ({
    artifacts: [
      {
        kind: 'commit' as const,
        name: 'config',
        repository: shop.remote.url,
        commit,
      },
    ],
  });
  const unknown = request('a'.repeat(40));
  expect(await shop.client.checkFreight('commit', unknown)).toEqual({
    warnings: [
      expect.stringMatching(/^The commit aaaaaaaa in .* does not exist/),
    ],
    hasMissing: true,
  });
  await shop.client.createFreight('commit', unknown);
  expect((await shop.stage('commit', 'dev')).suggestion?.verdict).toBe(
    'Waiting',
  );

  const head = await shop.remote.served('rev-parse', 'main');
  const { id } = await shop.client.createFreight('commit', request(head));

  await written('commit', 'dev', head);
  expect(
    await shop.client.checkFreight('commit', {
      ...request(head),
      alias: 'other',
    }),
  ).toMatchObject({ existing: { id } });
});

it('says that a version predates a rollback, and marks the commits that return', async () => {
  const add = async (tag: string, subject: string) => {
    await shop.remote.commit(subject, { 'app.txt': tag });
    const commit = await shop.remote.served('rev-parse', 'main');
    const { id } = await shop.client.createFreight('returning', {
      artifacts: [{ kind: 'commit', repository: shop.remote.url, commit, tag }],
    });
    return id;
  };
  await add('1.1.0', 'Add a cart');
  await add('1.1.1', 'Break the cart');
  const freight = await add('1.2.0', 'Add a region');
  for (const line of [
    'promote returning prod 1.1.0',
    'promote returning prod 1.1.1',
    'rollback returning prod',
  ]) {
    expect(await shop.cli(`${line} --wait`).result).toMatchObject({ code: 0 });
  }

  expect((await shop.stage('returning', 'prod')).suggestion).toMatchObject({
    freight,
    notes: [
      {
        message: expect.stringContaining('built before 1.1.1 was rolled back'),
      },
    ],
  });
  const { repositories } = await shop.client.getChanges('returning', {
    stage: 'prod',
    freight,
  });
  expect(
    repositories[0].commits.map(it => [it.subject, it.rolledBack]),
  ).toEqual([
    ['Add a region', undefined],
    ['Break the cart', true],
  ]);
  const fix = await add('1.2.1', 'Fix the cart');
  const { suggestion } = await shop.stage('returning', 'prod');
  expect([suggestion?.freight, suggestion?.notes]).toEqual([fix, undefined]);
});

it.each(['rebuilt', 'aliased'])(
  'does not verify a tag that was pushed again, if git lacks its digest: %s',
  async name => {
    await shop.push(name, '1.0.0');
    const { current } = await shop.stageWhen(
      name,
      'dev',
      it => it.run?.state === 'Succeeded',
    );

    await shop.push(name, '1.0.0');

    const dev = await shop.stageWhen(
      name,
      'dev',
      it => it.lastPromotion?.freight[0] !== current[0].freight,
    );
    expect(dev.lastPromotion?.message).toContain(
      `Write the digest of ${name} too`,
    );
    expect(dev.current).toEqual(current);
  },
);

it('reports a mistyped tag of a registry, and retracting it lets later builds arrive', async () => {
  for (const tag of ['1.0.0', '11.0.0']) {
    await shop.push('mistyped', tag);
    await written('mistyped', 'dev', tag);
  }
  await shop.push('mistyped', '1.2.0');
  const { findings } = await shop.stageWhen('mistyped', 'dev', it =>
    it.findings!.some(({ kind }) => kind === 'heldBack'),
  );
  const [{ kind, freight }] = findings!.find(
    it => it.kind === 'heldBack',
  )!.actions;
  expect(kind).toBe('retract');

  await shop.client.retractFreight('mistyped', { freight: freight[0] });

  await written('mistyped', 'dev', '1.2.0');
  await shop.push('mistyped', '1.3.0');
  await written('mistyped', 'dev', '1.3.0');
});
