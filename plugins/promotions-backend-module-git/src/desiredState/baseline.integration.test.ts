import { TestDatabases } from '@backstage/backend-test-utils';
import { BareRemote } from '@promotions/testkit/git';
import {
  PipelineDriver,
  pushingStage,
  startOnBranch,
  values,
  valuesStage,
} from '../__testUtils__/SharedBranch';

const TAG = '${{ freight.version }}';
const DIGEST = "${{ freight.images['shop'].digest }}";
const OVERLAY = '${{ pipeline.name }}';
const FAIL = {
  uses: 'fail',
  if: "freight.version == '1.1.0'",
  with: { message: 'Broken' },
};

const digestOf = (text: string) =>
  `sha256:${Buffer.from(text).toString('hex').padEnd(64, '0')}`;
const overlay = (tags: Record<string, string>) =>
  `images:\n${Object.entries(tags)
    .map(([name, tag]) => `  - name: acme/${name}\n    newTag: ${tag}\n`)
    .join('')}`;
const kustomize = (images?: object[]) => ({
  uses: 'kustomize-set-image',
  with: { path: OVERLAY, images },
});
const update = (set: object, file = 'kustomization') => ({
  uses: 'yaml-update',
  with: { path: `${OVERLAY}/${file}.yaml`, set },
});

/** The step of a stage, and its file before the first promotion. */
const FILES: Record<string, [object, string]> = {
  overlay: [kustomize(), overlay({ shop: '1.0.0' })],
  images: [kustomize(), overlay({ shop: '1.0.0', worker: '0.7.0' })],
  explicit: [
    kustomize([{ name: 'acme/shop', tag: TAG, digest: DIGEST }]),
    overlay({ shop: 'sha-abc' }),
  ],
  helm: [update({ tag: TAG, digest: DIGEST }), 'tag: latest\ndigest: ""\n'],
  pinned: [
    update({ tag: TAG, digest: DIGEST }),
    `tag: 1.0.0\ndigest: ${digestOf('old')}\n`,
  ],
  vars: [
    {
      ...update({ image: `acme/shop:${TAG}@\${{ vars.digest }}` }),
      if: "freight.version != ''",
    },
    'image: acme/shop:1.0.0\n',
  ],
  manifest: [
    update({ image: `mirror/shop:${TAG}@${DIGEST}` }),
    'image: mirror/shop:1.0.0\n',
  ],
};
const WITHOUT_BASELINE: typeof FILES = {
  inherited: [kustomize(), 'resources: [../base]\n'],
  unchanged: [kustomize(), overlay({ shop: '1.1.0' })],
  placeholder: [kustomize(), overlay({ shop: 'PLACEHOLDER' })],
};

const FIRST_WRITES: typeof FILES = {
  digest: [update({ tag: TAG, digest: DIGEST }), 'tag: 1.0.0\ndigest: ""\n'],
  upgrade: [update({ tag: TAG, digest: DIGEST }), 'tag: 0.9.0\ndigest: ""\n'],
};

const databases = TestDatabases.create({ ids: ['SQLITE_3'] });
let database: Awaited<ReturnType<typeof databases.init>>;
let remote: BareRemote;
let running: Awaited<ReturnType<typeof startOnBranch>>;

beforeAll(async () => {
  const files = Object.entries({
    ...FILES,
    ...WITHOUT_BASELINE,
    ...FIRST_WRITES,
  });
  const chains = ['listed', 'late', 'twice', 'moved', 'upgraded'];
  remote = await BareRemote.start(
    {},
    Object.fromEntries([
      ...files.map(([name, [, text]]) => [`${name}/kustomization.yaml`, text]),
      ...[...chains, 'failed', 'spread', 'guarded', 'refused'].flatMap(name => [
        [`${name}/dev.yaml`, values('1.0.5')],
        [`${name}/prod.yaml`, values('1.0.0')],
      ]),
      ['targets/eu.yaml', values('1.0.0')],
      ['targets/us.yaml', values('0.9.0')],
      ['targets/asia.yaml', values('1.1.0')],
    ]),
  );
  const stage = (name: string, extra?: object) =>
    valuesStage(remote.url, name, extra);
  const perTarget = pushingStage(
    remote.url,
    'prod',
    [update({ 'image.tag': TAG }, '${{ target.name }}')],
    { targets: [{ name: 'eu' }, { name: 'us' }] },
  );
  const onlyRelease = (name: string) => ({
    name,
    expression: "freight.version == '1.1.0'",
  });
  const entity = (name: string) => ({ 'metadata.name': name });
  database = await databases.init('SQLITE_3');
  running = await startOnBranch(remote, {
    database: { getClient: async () => database },
    pipelines: {
      ...Object.fromEntries(
        files.map(([name, [step]]) => {
          const prod = pushingStage(remote.url, 'prod', [step]);
          const vars = name === 'vars' ? { digest: DIGEST } : {};
          return [name, [{ ...prod, promotion: { ...prod.promotion, vars } }]];
        }),
      ),
      ...Object.fromEntries(
        chains.map(name => [name, [stage('dev'), stage('prod')]]),
      ),
      failed: [stage('prod', { after: [FAIL] })],
      spread: [stage('dev', { after: [FAIL] }), stage('prod')],
      guarded: [stage('prod', { gates: [onlyRelease('own')] })],
      refused: [
        stage('prod', {
          verification: {
            tasks: [{ id: 'smoke', uses: FAIL.uses, with: FAIL.with }],
          },
        }),
      ],
      targets: [
        {
          ...perTarget,
          promotion: { ...perTarget.promotion, forEachTarget: true },
        },
      ],
    },
    policies: [
      { name: 'auto', entities: entity('spread'), autoPromotion: true },
      {
        name: 'guard',
        entities: entity('guarded'),
        gates: [onlyRelease('mandatory')],
      },
      {
        name: 'undo',
        entities: entity('refused'),
        autoRollback: true,
        rollbackGracePeriod: '0s',
      },
    ],
  });
});

afterAll(async () => {
  await running?.backend.stop();
  await remote?.stop();
});

async function publish(
  { client, id }: PipelineDriver,
  tag: string,
  names = ['shop'],
) {
  const artifacts = names.map(name => ({
    kind: 'image' as const,
    repository: `acme/${name}`,
    tag,
    digest: digestOf(name + tag),
  }));
  return (await client.createFreight(id, { artifacts })).id;
}

/** Promotes a new version through all stages. */
async function ship(pipeline: PipelineDriver, tag: string, images?: string[]) {
  const freight = await publish(pipeline, tag, images);
  for (const { name } of (await pipeline.client.getBoard(pipeline.id)).stages) {
    await pipeline.promote(name, freight);
  }
  return freight;
}

/** Does what the Roll back button does. */
async function rollBack(
  pipeline: PipelineDriver,
  stage = 'prod',
  named?: string,
) {
  const freight = named ?? (await pipeline.stage(stage)).rollback!.freight;
  const { promotion } = await pipeline.client.createPromotion(pipeline.id, {
    stage,
    freight,
    rollback: true,
  });
  const { phase, message } = await pipeline.ended(promotion!.id);
  expect({ phase, message }).toEqual({ phase: 'Succeeded', message: '' });
  return freight;
}

const textOf = async (path: string) =>
  `${(await remote.served('show', `main:${path}`)).trim()}\n`;

it('counts no deployment for a first promotion that only adds a digest', async () => {
  const list = async (name: string) => {
    const pipeline = running.pipeline(name);
    await ship(pipeline, '1.0.0');
    const { items } = await pipeline.client.listDeployments();
    return items.filter(it => it.pipelineId === pipeline.id);
  };

  expect(await list('digest')).toEqual([]);
  expect(await textOf('digest/kustomization.yaml')).toContain('sha256:');
  expect(await list('upgrade')).toMatchObject([{ version: '1.0.0' }]);
});

describe('the baseline', () => {
  it.each(Object.keys(FILES))('restores the file: %s', async name => {
    const pipeline = running.pipeline(name);
    const bad = await ship(
      pipeline,
      '1.1.0',
      name === 'images' ? ['shop', 'worker'] : undefined,
    );

    const baseline = await rollBack(pipeline);

    expect(await textOf(`${name}/kustomization.yaml`)).toBe(FILES[name][1]);
    const { freight, stages } = await pipeline.client.getBoard(pipeline.id);
    expect(freight.map(({ id }) => id)).toEqual([bad, baseline]);
    expect(freight[0].status.rolledBackFrom).toHaveProperty('prod');
    expect(stages[0].rollback).toBeUndefined();
  });

  it.each(Object.keys(WITHOUT_BASELINE))('is not invented: %s', async name => {
    const pipeline = running.pipeline(name);
    await ship(pipeline, '1.1.0');

    const { freight } = await pipeline.client.getBoard(pipeline.id);
    expect(freight.map(it => it.status.baselineOf)).toEqual([undefined]);
  });

  it('belongs to one stage, and is the version that the origin lists', async () => {
    const pipeline = running.pipeline('listed');
    const earlier = await publish(pipeline, '1.0.0');
    const bad = await ship(pipeline, '1.1.0');
    const later = await publish(pipeline, '1.0.5');

    expect((await pipeline.stage('dev')).rollback?.freight).toBe(later);
    expect((await pipeline.status(earlier)).verifiedIn).toEqual({});
    const { items } = await pipeline.client.findVersions({ search: '1.0.0' });
    expect(
      items.find(hit => hit.pipeline.id === pipeline.id)?.freight,
    ).toMatchObject([{ places: [{ stage: 'prod', state: 'ran' }] }]);
    await expect(pipeline.promote('prod', '1.0.5')).rejects.toThrow('dev');
    expect(await pipeline.promote('prod', '1.0.0')).toMatchObject({
      phase: 'Succeeded',
      freight: [earlier],
      rollback: { from: [bad] },
    });
  });

  it('comes after the verified versions', async () => {
    const pipeline = running.pipeline('twice');
    const first = await ship(pipeline, '1.1.0');
    await ship(pipeline, '1.2.0');

    expect(await rollBack(pipeline)).toBe(first);
    const { noWayBack } = await pipeline.stage('prod');
    await rollBack(pipeline, 'prod', noWayBack!.freight);
    expect(await textOf('twice/prod.yaml')).toBe(values('1.0.0'));
  });

  it('undoes a first promotion that failed after its push', async () => {
    const pipeline = running.pipeline('failed');
    const bad = await ship(pipeline, '1.1.0');
    expect((await pipeline.stage('prod')).suggestion?.freight).toBe(bad);

    expect(await pipeline.promote('prod', '1.0.0')).toMatchObject({
      phase: 'Succeeded',
      rollback: { from: [bad] },
    });
  });

  it('is not spread by a policy after a return', async () => {
    const pipeline = running.pipeline('spread');
    await publish(pipeline, '1.1.0');
    await pipeline.stageWhen('dev', it => it.lastPromotion);

    const baseline = await rollBack(pipeline, 'dev');

    expect((await pipeline.status(baseline)).verifiedIn).toHaveProperty('dev');
    const { suggestion, promotion, current } = await pipeline.stage('prod');
    expect({ suggestion, promotion, current }).toEqual({ current: [] });
  });

  it("waives the document's requirements, but not a policy's", async () => {
    const pipeline = running.pipeline('guarded');
    await ship(pipeline, '1.1.0');

    const { requirements } = (await pipeline.stage('prod')).rollback!;
    expect(requirements.filter(it => it.status !== 'Met')).toMatchObject([
      { id: expect.stringContaining('mandatory') },
    ]);
  });

  it('is named by a policy that does not roll back', async () => {
    const pipeline = running.pipeline('refused');
    await ship(pipeline, '1.1.0');

    const { conditions } = await pipeline.stageWhen('prod', stage =>
      stage.conditions.some(it => it.reason === 'NotPossible'),
    );
    expect(JSON.stringify(conditions)).toContain('Roll back manually to 1.0.0');
  });

  it('is the newest of those of the targets, even if one lands or is added later', async () => {
    const pipeline = running.pipeline('targets');
    const freight = await ship(pipeline, '1.1.0');
    const newest = (await pipeline.stage('prod')).rollback!.freight;
    // The state after only the other target's pull request was merged.
    await database('baselines')
      .where({ pipeline_id: pipeline.id, freight_id: newest })
      .delete();
    await publish(pipeline, '1.2.0');
    await pipeline.client.createPromotion(pipeline.id, {
      stage: 'prod',
      freight,
      dryRun: true,
    });
    await pipeline.stageWhen('prod', it => it.rollback?.freight === newest);

    const { documents } = running;
    documents.targets = documents.targets.replace(
      '{"name":"us"}',
      '$&,{"name":"asia"}',
    );
    await pipeline.client.refreshPipeline(pipeline.id);
    await pipeline.stageWhen('prod', it => it.targets.length === 3);

    await rollBack(pipeline);
    expect(await textOf('targets/us.yaml')).toBe(values('1.0.0'));
  });

  it('becomes a version of the origin once that lists it', async () => {
    const pipeline = running.pipeline('late');
    await ship(pipeline, '1.1.0');

    const { id } = await pipeline.client.createFreight(pipeline.id, {
      artifacts: [{ kind: 'image', repository: 'acme/shop', tag: '1.0.0' }],
    });

    expect((await pipeline.stage('prod')).rollback?.freight).toBe(id);
    expect((await pipeline.promote('dev', id)).phase).toBe('Succeeded');
  });

  it('does not follow a stage to another file', async () => {
    const pipeline = running.pipeline('moved');
    await ship(pipeline, '1.1.0');
    const { documents } = running;
    documents.moved = documents.moved.replaceAll('.yaml', '-eu.yaml');
    await pipeline.client.refreshPipeline(pipeline.id);

    await pipeline.stageWhen('prod', it => !it.rollback);
    await expect(pipeline.promote('prod', '1.0.0')).rejects.toThrow('dev');
  });

  it('is read from the commit if the promotion did not record it', async () => {
    const pipeline = running.pipeline('upgraded');
    const freight = await ship(pipeline, '1.1.0');
    await database('baselines').where({ pipeline_id: pipeline.id }).delete();
    await database.raw(
      `update promotion_steps set version_fields = replace(version_fields, '"replaced"', '"unused"')`,
    );
    await publish(pipeline, '1.2.0');
    expect((await pipeline.stage('prod')).rollback).toBeUndefined();

    await pipeline.client.createPromotion(pipeline.id, {
      stage: 'prod',
      freight,
      dryRun: true,
    });

    await pipeline.stageWhen('prod', it => it.rollback);
    await rollBack(pipeline);
    expect(await textOf('upgraded/prod.yaml')).toBe(values('1.0.0'));
  });
});
