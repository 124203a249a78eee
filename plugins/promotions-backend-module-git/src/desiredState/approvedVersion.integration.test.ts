import { until } from '@promotions/testkit/engine';
import { BareRemote } from '@promotions/testkit/git';
import {
  pushingStage,
  startOnBranch,
  values,
} from '../__testUtils__/SharedBranch';

const VERSION = '${{ freight.version }}';
const STAGING = '${{ pipeline.name }}/staging/values.yaml';
const PROD = '${{ pipeline.name }}/prod/values.yaml';

const update = (path: string, set: object) => ({
  uses: 'yaml-update',
  with: { path, set, create: true },
});
const copy = { uses: 'copy', with: { from: STAGING, to: PROD } };
const write = (path: string, content: string) => ({
  uses: 'file-write',
  with: { path, content },
});
const parse = (path: string) => ({
  id: 'read',
  uses: 'yaml-parse',
  with: { path, outputs: { tag: 'document.image.tag' } },
});
const READ = '${{ outputs.read.tag }}';
const commit = { uses: 'git-commit', with: { message: 'Release' } };

let remote: BareRemote;
let running: Awaited<ReturnType<typeof startOnBranch>>;

beforeAll(async () => {
  const names = [
    'copy',
    'parsed',
    'request',
    'task',
    'branch',
    'marker',
    'shared',
    'label',
    'renamed',
    'note',
    'previous',
    'free',
  ];
  remote = await BareRemote.start(
    {},
    Object.fromEntries(
      names.flatMap(name =>
        ['staging', 'prod'].map(stage => [
          `${name}/${stage}/values.yaml`,
          values('0.9.0'),
        ]),
      ),
    ),
  );
  const { url } = remote;
  const clone = { uses: 'git-clone', with: { url } };
  const staging = (set: object = { 'image.tag': VERSION }) =>
    pushingStage(url, 'staging', [update(STAGING, set)]);
  const prod = (...steps: object[]) => ({
    ...pushingStage(url, 'prod', steps),
    environment: 'production',
  });
  const pushing = (config: object, ...steps: object[]) => ({
    ...prod(),
    promotion: { steps: [clone, ...steps, { uses: 'git-push', with: config }] },
  });
  const setTag = update(PROD, { 'image.tag': VERSION });
  const owning = (name: string, paths: string[]) => ({
    name,
    owns: { repositories: [{ url, paths }] },
  });
  running = await startOnBranch(remote, {
    bundles: { sync: prod(copy).promotion },
    environments: [
      owning('testing', ['note/staging']),
      owning(
        'production',
        names.slice(0, -1).map(name => `${name}/prod`),
      ),
    ],
    policies: [
      {
        name: 'route',
        entities: { 'metadata.name': 'note' },
        environments: ['production'],
        gates: [{ name: 'route', verifiedIn: { environment: 'testing' } }],
      },
    ],
    pipelines: {
      copy: [staging(), prod(copy)],
      free: [staging(), pushingStage(url, 'prod', [copy])],
      parsed: [
        staging(),
        prod(parse(STAGING), update(PROD, { 'image.tag': READ })),
      ],
      request: [
        staging(),
        pushing({ generateTargetBranch: true }, copy, commit),
      ],
      branch: [staging(), pushing({ targetBranch: 'live', force: true })],
      marker: [
        staging(),
        pushing(
          { targetBranch: 'live', force: true },
          write('marker/prod/VERSION', VERSION),
          commit,
        ),
      ],
      shared: [
        staging(),
        pushing({ targetBranch: 'live', force: true }, setTag, commit),
      ],
      label: [
        staging(),
        prod(copy, update(PROD, { 'labels.version': VERSION })),
      ],
      renamed: [
        staging(),
        prod(
          setTag,
          {
            uses: 'copy',
            with: {
              from: 'renamed/prod/job.yaml',
              to: 'renamed/prod/tools.yaml',
            },
          },
          { uses: 'delete', with: { path: 'renamed/prod/job.yaml' } },
        ),
      ],
      task: [
        staging(),
        {
          ...prod(setTag),
          verification: { tasks: [{ uses: 'task:sync' }] },
        },
      ],
      previous: [
        staging(),
        prod(
          parse(PROD),
          update(PROD, { 'image.tag': `${VERSION}-alpine`, lastTag: READ }),
        ),
      ],
      note: [
        {
          ...staging({ 'annotations.version': VERSION }),
          environment: 'testing',
        },
        prod(setTag),
      ],
    },
  });
});

afterAll(async () => {
  await running?.backend.stop();
  await remote?.stop();
});

function pipelineOf(name: string) {
  const pipeline = running.pipeline(name);
  async function ship(stage: string, freight: string) {
    const { phase, message } = await pipeline.promote(stage, freight);
    expect({ phase, message }).toEqual({ phase: 'Succeeded', message: '' });
    await until(async () => (await pipeline.status(freight)).verifiedIn[stage]);
  }
  async function release(tag: string, ...stages: string[]) {
    const freight = await pipeline.release(tag);
    for (const stage of stages) {
      await ship(stage, freight);
    }
    return freight;
  }
  const file = () => remote.file(`${name}/prod/values.yaml`);
  return { ...pipeline, ship, release, file };
}

describe('a stage in an environment', () => {
  it("does not roll back with a copy of staging's file that keeps the bad version or has moved on", async () => {
    const shop = pipelineOf('copy');
    const old = await shop.release('1.0.0', 'staging', 'prod');
    const current = await shop.release('1.1.0', 'staging', 'prod');
    expect((await shop.promote('prod', old)).message).toContain(
      'would deploy 1.1.0 instead of 1.0.0',
    );
    await shop.release('1.2.0', 'staging');

    const rollback = await shop.promote('prod', old);

    expect(rollback.message).toContain(
      'Wrong version: copy/prod/values.yaml would deploy 1.2.0 instead of 1.0.0 (image.tag). Nothing was written.',
    );
    expect(rollback.desiredState).toBeUndefined();
    expect(await shop.file()).toContain('tag: 1.1.0');
    expect((await shop.status(current)).currentlyIn).toHaveProperty('prod');
  });

  it('does not call it a rollback if only a label has the earlier version', async () => {
    const shop = pipelineOf('label');
    const old = await shop.release('1.0.0', 'staging', 'prod');
    await shop.release('1.1.0', 'staging', 'prod');

    expect((await shop.promote('prod', old)).message).toContain(
      'would deploy 1.1.0 instead of 1.0.0',
    );
  });

  it.each([
    ['a value that a step has read', 'parsed'],
    ['the branch of a pull request', 'request'],
    ['a clone that replaces another branch', 'branch'],
    ['such a clone with the approved version in a note', 'marker'],
  ])('pushes no other version through %s', async (_, name) => {
    const shop = pipelineOf(name);
    await remote.served('branch', '--force', 'live', 'main');
    const approved = await shop.release('1.0.0', 'staging');
    await shop.release('1.2.0', 'staging');
    const refs = await remote.served('for-each-ref');

    expect((await shop.promote('prod', approved)).message).toContain(
      'would deploy 1.2.0 instead of 1.0.0',
    );
    expect(await remote.served('for-each-ref')).toEqual(refs);
  });

  it("carries staging's file to a branch on which it has its own", async () => {
    const shop = pipelineOf('shared');
    await remote.served('branch', '--force', 'live', 'main');
    const approved = await shop.release('1.0.0', 'staging');
    await shop.release('1.2.0', 'staging');
    await shop.ship('prod', approved);

    expect(
      await remote.served('show', 'live:shared/prod/values.yaml'),
    ).toContain('tag: 1.0.0');
  });

  it('renames a file that has another tag of the image', async () => {
    const job = 'image: acme/shop:tools-3\n';
    await remote.commit('Add a job', { 'renamed/prod/job.yaml': job });
    await pipelineOf('renamed').release('1.0.0', 'staging', 'prod');

    expect(await remote.file('renamed/prod/tools.yaml')).toContain('tools-3');
  });

  it('pushes no other version from a task', async () => {
    const shop = pipelineOf('task');
    const approved = await shop.release('1.0.0', 'staging');
    await shop.release('1.2.0', 'staging');
    await shop.promote('prod', approved);

    await shop.stageWhen('prod', stage =>
      JSON.stringify(stage).includes('would deploy 1.2.0 instead of 1.0.0'),
    );
    expect(await shop.file()).toContain('tag: 1.0.0');
  });

  it('writes a derived tag and the previous one, also in a rollback', async () => {
    const shop = pipelineOf('previous');
    const old = await shop.release('1.0.0', 'staging', 'prod');
    await shop.release('1.1.0', 'staging', 'prod');
    await shop.ship('prod', old);

    expect(await shop.file()).toMatch(/1\.0\.0-alpine[^]*1\.1\.0-alpine/);
  });
});

it('a stage outside environments writes any version', async () => {
  const shop = pipelineOf('free');
  const old = await shop.release('1.0.0', 'staging');
  await shop.release('1.2.0', 'staging');
  await shop.ship('prod', old);

  expect(await shop.file()).toContain('tag: 1.2.0');
});

it('an annotation beside the image of another version does not meet verifiedIn', async () => {
  const shop = pipelineOf('note');
  const route = async (freight: string) => {
    const { items } = await shop.client.getDecisions(shop.id, {
      stage: 'prod',
      freight,
    });
    return items[0].requirements.find(it => it.kind === 'verifiedIn')?.status;
  };
  expect(await route(await shop.release('1.0.0', 'staging'))).toBe('Unmet');

  await remote.commit('Set the image', {
    'note/staging/values.yaml': `${values(
      '1.1.0',
    )}annotations: { version: 1.0.0 }\n`,
  });
  expect(await route(await shop.release('1.1.0', 'staging'))).toBe('Met');
});
