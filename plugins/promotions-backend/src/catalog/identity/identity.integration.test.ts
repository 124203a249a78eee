import {
  describeAnyDatabase,
  describeEachDatabase,
  TestDatabase,
  TestDatabases,
} from '@promotions/testkit/databases';
import {
  Declaration,
  document,
  fileUrl,
  identityWorld,
} from './__testUtils__/identityWorld';

const ref = (value: string): Declaration => ({
  annotations: { 'promotions/pipeline-ref': value },
});
const fromTemplate = (version: number): Declaration => ({
  annotations: { 'promotions/pipeline': `service@${version}` },
});
const status = (code: number) => ({ statusCode: code });

let world: Awaited<ReturnType<typeof identityWorld>>;
let database: TestDatabase;

function startWorldForEachTest(databases: TestDatabases) {
  beforeEach(async () => {
    database = await databases.create();
    world = await identityWorld(database.database);
  });
  afterEach(() => world.stop());
}

const expectOnly = async (id: string, declaration: Declaration) => {
  const pipelines = await world.sync(declaration);
  expect(pipelines.map(p => [p.id, p.unconfirmed])).toEqual([[id, undefined]]);
  return pipelines[0];
};

/** Moves the component and its document to another repository at once. */
const moveBoth = async (declaration: Declaration = {}, text = document()) => {
  world.files.set(fileUrl('store', 'promotions.yaml'), text);
  const [pipeline] = await world.sync({
    repository: 'store',
    ...declaration,
  });
  expect(pipeline.unconfirmed).toBe(true);
  return pipeline.id;
};

describeEachDatabase('pipeline identity', databases => {
  startWorldForEachTest(databases);

  it('follows its document to other files and names, and to templates and back', async () => {
    await world.publishTemplate();
    const id = await world.establish();
    const elsewhere = fileUrl('pipelines', 'shop.yaml');
    world.files.set(elsewhere, document('renamed'));

    expect(await expectOnly(id, ref('dir:./deploy'))).toMatchObject({
      state: 'Broken',
    });
    world.files.set(fileUrl('shop', 'deploy/promotions.yaml'), document());
    for (const declaration of [
      ref('dir:./deploy'),
      ref(`url:${elsewhere}`),
      fromTemplate(1),
      fromTemplate(2),
      {},
      { catalogFile: 'deploy/catalog-info.yaml' },
    ]) {
      expect((await expectOnly(id, declaration)).state).toBe('Active');
    }
    await world.sync();
    await expectOnly(id, ref(`url:${elsewhere}`));
    expect(await world.deployed(id)).toEqual(['good', 'good']);
  });

  it.each([
    ['a document', {}],
    ['a template', fromTemplate(1)],
  ])(
    'follows renames of a component with %s, in any order',
    async (_, from) => {
      await world.publishTemplate();
      const named = (name: string, namespace?: string) => ({
        ...from,
        name,
        namespace,
      });
      const id = await world.establish(named('shop'));

      await expectOnly(id, named('at-once'));

      await world.sync();
      await world.restart();
      await expectOnly(id, named('deleted-first'));

      const both = await world.sync(
        named('deleted-first'),
        named('added', 'eu'),
      );
      expect(both.find(p => p.id === id)?.entityRef).toMatch(/deleted-first$/);
      await world.restart();
      expect((await expectOnly(id, named('added', 'eu'))).entityRef).toBe(
        'component:eu/added',
      );

      const admin = world.as('admin');
      expect((await admin.listPipelines({})).items).toHaveLength(1);
      expect(await world.deployed(id)).toEqual(['good', 'good']);
      expect(JSON.stringify(await admin.getMatrix({}))).toContain('eu/added');
      await admin.liftHold(id, { stage: 'prod', origin: 'default' });
    },
  );

  it('takes its freezes and policies along when it is renamed', async () => {
    const entities = { 'metadata.name': 'shop' };
    const gatesNamed = (name: string) => [{ name, expression: 'false' }];
    const id = await world.establish();
    world.policies.push({
      name: 'configured',
      entities,
      gates: gatesNamed('a'),
    });
    await world.restart();
    const admin = world.as('admin');
    await admin.createPolicy({
      name: 'stored',
      entities,
      gates: gatesNamed('b'),
    });
    await admin.createFreeze({
      name: 'incident',
      reason: 'Outage.',
      selection: { entityRefs: ['component:default/shop'] },
      windows: [{ from: '2020-01-01T00:00:00Z' }],
    });
    const rulesOf = async (pipeline: string, version: string) => {
      await world.push(pipeline, `v${version[0]}`, version);
      const board = JSON.stringify(await admin.getBoard(pipeline));
      return ['configured', 'stored', 'incident'].filter(name =>
        board.includes(`"${name}"`),
      );
    };

    await expectOnly(id, { name: 'market' });
    await expectOnly(id, { name: 'store' });
    await expectOnly(id, { name: 'store', owner: 'others' });

    expect(await rulesOf(id, '2.0.0')).toEqual([
      'configured',
      'stored',
      'incident',
    ]);
    expect((await admin.listFreezes()).items).toMatchObject([
      { selection: { entityRefs: ['component:default/store'] } },
    ]);
    expect(JSON.stringify(await admin.listChangeLog({}))).toContain(
      '"after":"store"',
    );
    expect((await admin.listPolicies()).items.slice(1)).toMatchObject([
      { warnings: [expect.stringContaining('component:default/store')] },
      { entities: { 'metadata.name': 'store' } },
    ]);

    const { items } = await admin.listChangeLog({ category: 'rules' });
    const renames = items.flatMap(({ kind, changes = [] }) =>
      changes
        .filter(
          ({ before, after }) =>
            before?.endsWith('market') && after?.endsWith('store'),
        )
        .map(() => kind),
    );
    expect(renames.sort()).toEqual(['document', 'freeze', 'policy']);

    world.files.set(fileUrl('new', 'promotions.yaml'), document());
    const all = await world.sync({ name: 'store' }, { repository: 'new' });
    const namesake = all.find(each => each.id !== id)!;
    expect(await rulesOf(namesake.id, '3.0.0')).toEqual(['configured']);
  });

  it('follows a rename of a pipeline that an earlier release stored', async () => {
    const id = await world.establish();
    await database
      .knex('pipelines')
      .update({ fingerprint: null, declaration: null });
    await database.knex('data_upgrades').delete();
    await world.restart();
    expect(await world.sync({ name: 'store' })).toMatchObject([{ id }]);
  });

  it('pauses automatic promotion until a user continues the earlier pipeline', async () => {
    const id = await world.establish();
    const newId = await moveBoth({ namespace: 'eu' });
    const admin = world.as('admin');
    await world.push(newId, 'next', '2.0.0');
    expect(JSON.stringify(await admin.getBoard(newId))).toContain(
      'Automatic promotion is paused until this pipeline is confirmed.',
    );
    expect((await admin.listPromotions(newId)).items).toEqual([]);
    expect(await admin.getPipelineIdentity(newId)).toEqual({
      predecessors: [
        {
          pipeline: { id, entityRef: 'component:default/shop', name: 'shop' },
          shared: ['entityName', 'pipelineName'],
        },
      ],
    });

    await expect(
      admin.confirmPipeline(newId, { continues: newId }),
    ).rejects.toMatchObject(status(400));
    await admin.confirmPipeline(newId, { continues: id, reason: 'Moved.' });

    await expectOnly(id, { repository: 'store', namespace: 'eu' });
    expect(await world.deployed(id)).toEqual(['good', 'good']);
    expect((await admin.listTimeline(id)).items).toContainEqual(
      expect.objectContaining({
        kind: 'pipeline.continued',
        actor: 'user:default/admin',
      }),
    );
    await expect(
      admin.confirmPipeline(newId, { continues: id }),
    ).rejects.toThrow();
  });

  it('starts automatic promotion once it is confirmed as new', async () => {
    await world.establish();
    const newId = await moveBoth();
    await world.push(newId, 'next', '2.0.0');
    await world.as('admin').confirmPipeline(newId, { continues: null });
    await world.untilDeployed(newId, 'next');
    const [pipeline] = await world.sync({ repository: 'store' });
    expect([pipeline.id, pipeline.unconfirmed]).toEqual([newId, undefined]);
  });

  it('does not let the editor escape a hold, even by removing the held stage', async () => {
    const id = await world.establish();
    const devOnly = document('shop', ['dev']);
    world.files.set(fileUrl('shop', 'promotions.yaml'), devOnly);
    await world.sync({});
    await world.sync();
    const newId = await moveBoth({}, devOnly);
    const editor = world.as('editor');
    for (const continues of [null, id]) {
      await expect(
        editor.confirmPipeline(newId, { continues }),
      ).rejects.toMatchObject(status(403));
    }
    expect((await editor.getPipelineIdentity(newId)).refusal).toContain(
      'promotions.hold.manage',
    );
  });

  it('is continued once when replicas see a rename concurrently', async () => {
    const id = await world.establish();
    const replica = await identityWorld(database.database);
    try {
      await Promise.all([world, replica].map(w => w.sync({ name: 'store' })));
      await expectOnly(id, { name: 'store' });
      const { items } = await world.as('admin').listTimeline(id);
      expect(items.filter(e => e.kind === 'pipeline.continued')).toHaveLength(
        1,
      );
    } finally {
      await replica.stop();
    }
  });
});

describeAnyDatabase('pipeline identity', databases => {
  startWorldForEachTest(databases);

  it('follows each pipeline when files are split, joined and swapped', async () => {
    const write = (item: string[], two: string[]) =>
      Object.entries({ one: item, two }).forEach(([file, names]) =>
        world.files.set(
          fileUrl('shop', `${file}.yaml`),
          names.map(name => document(name)).join('---'),
        ),
      );
    const sync = async () =>
      (await world.sync(ref('dir:one.yaml, dir:two.yaml'))).map(p => p.id);
    write(['a', 'b'], ['c']);
    const ids = await sync();
    write(['c'], ['b', 'a']);
    expect(await sync()).toEqual(ids);
    write(['b', 'c'], ['a']);
    expect(await sync()).toEqual(ids);
  });

  it('does not pass its exemption to the component whose name it takes', async () => {
    world.files.set(fileUrl('billing', 'promotions.yaml'), document());
    const billing = { name: 'billing', repository: 'billing' };
    const id = await world.establish({}, billing);
    const admin = world.as('admin');
    await admin.createPolicy({
      name: 'guarded',
      entities: { $not: { 'metadata.name': 'shop' } },
      gates: [{ name: 'never', expression: 'false' }],
    });

    const all = await world.sync({ name: 'billing', namespace: 'eu' }, billing);

    const isGuarded = async (pipeline: string) => {
      await world.push(pipeline, 'next', '2.0.0');
      return JSON.stringify(await admin.getBoard(pipeline)).includes('guarded');
    };
    expect(all.map(each => each.id)).toContain(id);
    expect(await isGuarded(id)).toBe(false);
    expect(await isGuarded(all.find(each => each.id !== id)!.id)).toBe(true);
  });

  it('requires confirmation if the earlier pipeline is removed after the new one is added', async () => {
    const id = await world.establish();
    world.files.set(fileUrl('store', 'promotions.yaml'), document());
    await world.sync({}, { repository: 'store', namespace: 'eu' });
    const newId = await moveBoth({ namespace: 'eu' });
    expect(
      await world.as('admin').confirmPipeline(newId, { continues: id }),
    ).toMatchObject({ id, entityRef: 'component:eu/shop' });
  });

  it.each(['shop', 'other'])(
    'is not taken over by a component named %s that claims its document while it is missing',
    async name => {
      const id = await world.establish();
      const [claimed] = await world.sync({
        ...ref(`url:${fileUrl('shop', 'promotions.yaml')}`),
        name,
        owner: 'rivals',
        repository: 'rivals',
      });
      expect(claimed).toMatchObject({ unconfirmed: true });
      await expect(
        world.as('rival').confirmPipeline(claimed.id, { continues: id }),
      ).rejects.toMatchObject(status(403));

      await expectOnly(id, {});
      expect(await world.deployed(id)).toEqual(['good', 'good']);
    },
  );

  it('cannot be continued by anyone while its component is in the catalog', async () => {
    const id = await world.establish();
    const other = { name: 'other', catalogFile: 'other.yaml' };
    for (const original of [{}, { annotations: {} }]) {
      const copy = (await world.sync(original, other)).find(p => p.id !== id)!;
      expect(copy.unconfirmed).toBe(true);
      await expect(
        world.as('admin').confirmPipeline(copy.id, { continues: id }),
      ).rejects.toMatchObject(status(409));
    }
  });

  it('pauses a copy within the component whose address depends on the entity', async () => {
    // The stage is manual, so its step never runs.
    const named = (name: string) =>
      `${document(name)}    - name: edge
      promotion:
        manual: true
        steps: [{ uses: http, with: { url: 'https://deploy.example.com/\${{ entity.metadata.name }}' } }]
`;
    const file = fileUrl('shop', 'promotions.yaml');
    world.files.set(file, named('app'));
    const [{ id }] = await world.sync({});
    await world.push(id, 'good', '1.0.0');
    world.files.set(file, `${named('app')}---${named('app2')}`);
    expect((await world.sync({})).map(p => [p.name, p.unconfirmed])).toEqual([
      ['app', undefined],
      ['app2', true],
    ]);
  });

  it('needs no confirmation for a new service in a shared catalog file', async () => {
    await world.publishTemplate();
    await world.establish(fromTemplate(1));
    const [mail] = await world.sync(fromTemplate(1), {
      ...fromTemplate(1),
      name: 'mail',
    });
    expect(mail.unconfirmed).toBeUndefined();
    await world.push(mail.id, 'first', '1.0.0');
    await world.untilDeployed(mail.id, 'first');
  });
});
