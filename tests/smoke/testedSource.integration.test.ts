import gitModule from '@promotions/backstage-plugin-promotions-backend-module-git';
import helmModule from '@promotions/backstage-plugin-promotions-backend-module-helm';
import { CreatePromotionRequest } from '@promotions/backstage-plugin-promotions-common';
import { RunningBackend, startBackend } from '@promotions/testkit/backend';
import { until } from '@promotions/testkit/engine';
import { BareRemote } from '@promotions/testkit/git';

jest.setTimeout(120_000);

const TEMPLATE = 'chart/templates/pod.yaml';

const buildTemplate = (label: string) => `apiVersion: v1
kind: Pod
metadata: { name: shop, labels: { chart: ${label} } }
spec:
  containers: [{ name: app, image: "shop:{{ .Values.tag }}" }]
`;

const buildDocument = (repository: string, source: string) => `
apiVersion: promotions/v1alpha1
kind: Pipeline
metadata: { name: shop }
spec:
  promotion:
    strategy: render
    repository: ${repository}
    source: { repository: '${source}' }
    helm: { path: chart, outPath: all.yaml, values: { tag: '\${{ freight.version }}' } }
  stages:
    - name: staging
    - name: prod
      promotion: { source: { repository: '${source}', branch: main } }
    - name: live
      gates: [{ name: review, approval: { count: 1 } }]
    - name: late
      promotion:
        steps:
          - { uses: wait, with: { duration: 1s } }
          - { uses: git-clone, with: { url: '${source}', fromFreight: true } }
`;

let source: BareRemote;
let rendered: BareRemote;
let backend: RunningBackend;

beforeAll(async () => {
  source = await BareRemote.start(
    {},
    { 'chart/Chart.yaml': 'apiVersion: v2\nname: shop\nversion: 1.0.0\n' },
  );
  rendered = await BareRemote.start({}, { 'README.md': 'Rendered\n' });
  const repositories = [source, rendered].map(({ url }) => ({
    url,
    paths: ['**'],
    allowLoopback: true,
  }));
  backend = await startBackend({
    features: [gitModule, helmModule],
    documents: { shop: buildDocument(rendered.url, source.url) },
    config: { promotions: { grants: [{ name: 'git', repositories }] } },
  });
});

afterAll(async () => {
  await backend.stop();
  await source.stop();
  await rendered.stop();
});

const changeChart = (label: string) =>
  source.commit(label, { [TEMPLATE]: buildTemplate(label) });

/** Returns the result, the message of the clone, and the chart that the stage has afterwards. */
async function promote(
  stage: string,
  freight: string,
  more: Partial<CreatePromotionRequest> = {},
) {
  const { client } = backend;
  const { promotion } = await client.createPromotion('shop', {
    stage,
    freight,
    ...more,
  });
  const { phase, steps } = await until(async () => {
    const details = await client.getPromotion(promotion!.id);
    return details.finishedAt !== undefined && details;
  });
  const [, chart] = /chart: (\w+)/.exec(
    await rendered.file('all.yaml', `stage/${stage}`),
  )!;
  return { phase, message: steps[0].message, chart };
}

async function verifyInStaging(version: string, label: string) {
  await changeChart(label);
  await backend.client.createFreight('shop', {
    artifacts: [{ kind: 'generic', name: 'app', version }],
  });
  expect(await promote('staging', version)).toMatchObject({ chart: label });
}

it("renders staging's commit in production, and names the files that have changed since", async () => {
  await verifyInStaging('1.0.0', 'tested');
  await changeChart('untested');

  expect(await promote('prod', '1.0.0')).toEqual({
    phase: 'Succeeded',
    chart: 'tested',
    message: expect.stringContaining(
      `Later changes of ${TEMPLATE} are not included`,
    ),
  });
});

it("renders the head at a user's choice, and keeps that commit when the version is promoted again", async () => {
  await changeChart('fix');
  expect(await promote('prod', '1.0.0', { sourceHead: true })).toMatchObject({
    chart: 'fix',
  });

  await changeChart('later');
  expect(await promote('prod', '1.0.0')).toMatchObject({ chart: 'fix' });
});

it('rolls back to the commit that the stage had', async () => {
  await verifyInStaging('2.0.0', 'second');
  await promote('prod', '2.0.0');

  expect(await promote('prod', '1.0.0', { rollback: true })).toMatchObject({
    chart: 'fix',
  });
});

it('rolls back to a version without a recorded commit only if the user chooses the head', async () => {
  await changeChart('head');
  const { id } = await backend.client.createFreight('shop', {
    artifacts: [{ kind: 'generic', name: 'app', version: '0.9.0' }],
  });

  expect(await promote('staging', id, { rollback: true })).toMatchObject({
    phase: 'Errored',
    chart: 'second',
    message: expect.stringContaining('--source-head'),
  });
  expect(
    await promote('staging', id, { rollback: true, sourceHead: true }),
  ).toMatchObject({ phase: 'Succeeded', chart: 'head' });
});

it('previews the commit that would be rendered', async () => {
  await verifyInStaging('3.0.0', 'third');
  await changeChart('fourth');
  const preview = async (sourceHead: boolean) => {
    const request = { stage: 'prod', freight: '3.0.0', sourceHead };
    const { files } = await backend.client.previewPromotion('shop', request);
    return files[0].diff;
  };

  expect(await preview(false)).toContain('chart: third');
  expect(await preview(true)).toContain('chart: fourth');
});

it('needs a new approval for the head, and renders the commit that was approved', async () => {
  const target = { stage: 'live', freight: '3.0.0' };
  const approve = () =>
    backend
      .as('rita')
      .approve('shop', { ...target, gate: 'review', decision: 'approve' });
  await promote('prod', '3.0.0');
  await approve();

  const head = { ...target, sourceHead: true };
  await expect(backend.client.createPromotion('shop', head)).rejects.toThrow(
    'Waiting for 1 approval',
  );
  const { promotion } = await backend.client.createPromotion('shop', {
    ...head,
    request: true,
  });
  expect(promotion?.phase).toBe('Pending');

  await changeChart('fifth');
  const { files } = await backend.client.previewPromotion('shop', head);
  expect(files[0].diff).toContain('chart: fourth');
  await expect(
    backend.client.createPromotion('shop', head),
  ).rejects.toMatchObject({
    cause: { message: expect.stringContaining('renders an earlier commit') },
  });

  await approve();
  await until(
    async () => (await backend.client.getPromotion(promotion!.id)).finishedAt,
  );
  expect(await rendered.file('all.yaml', 'stage/live')).toContain('fourth');

  await expect(backend.client.createPromotion('shop', head)).rejects.toThrow(
    'Waiting for 1 approval',
  );
});

it('reads the head, although a step that a preview cannot run precedes the clone', async () => {
  const commit = await changeChart('sixth');
  const { promotion } = await backend.client.createPromotion('shop', {
    stage: 'late',
    freight: '3.0.0',
    sourceHead: true,
  });

  expect(Object.values(promotion!.sourceCommits!)).toEqual([commit]);
});
