import { coreServices } from '@backstage/backend-plugin-api';
import gitModule from '@promotions/backstage-plugin-promotions-backend-module-git';
import {
  documentReader,
  documentUrlOf,
  pipelineComponent,
  provideService,
} from '@promotions/testkit/backend';
import { until } from '@promotions/testkit/engine';
import { BareRemote } from '@promotions/testkit/git';
import { HappyBackend, startHappyBackend } from './startHappyBackend';

let backend: HappyBackend;
afterEach(() => backend.stop());

const toDocument = (spec: object) =>
  JSON.stringify({
    apiVersion: 'promotions/v1alpha1',
    kind: 'Pipeline',
    metadata: { name: 'shop' },
    spec,
  });

it('completes a first promotion over the version in git, also after CI reports that version', async () => {
  const remote = await BareRemote.start({}, { 'dev.yaml': 'tag: 1.0.0\n' });
  const promotion = {
    strategy: 'commit',
    repository: remote.url,
    update: { path: 'dev.yaml', set: { tag: '${{ freight.version }}' } },
  };
  const repositories = [
    { url: remote.url, paths: ['**'], allowLoopback: true },
  ];
  backend = await startHappyBackend({
    features: [gitModule],
    documents: { shop: toDocument({ stages: [{ name: 'dev', promotion }] }) },
    config: { promotions: { grants: [{ name: 'git', repositories }] } },
  });
  const { client, serviceClient, happyPath } = backend;
  const withVersion = (version: string) => ({
    artifacts: [{ kind: 'generic' as const, name: 'shop', version }],
  });
  const listKinds = async () =>
    (await client.getBoard('shop')).stages[0].findings!.map(it => it.kind);
  try {
    await client.createFreight('shop', withVersion('1.1.0'));
    await client.createPromotion('shop', { stage: 'dev', freight: '1.1.0' });
    await until(async () => (await client.getBoard('shop')).freight[1]);
    await until(async () => (await listKinds()).includes('committed'));
    await happyPath.check();

    await serviceClient.createFreight('shop', withVersion('1.0.0'));
    expect(await listKinds()).toEqual(['committed']);
  } finally {
    await remote.stop();
  }
});

it('ends the alarm of a document that was never valid when its component is unregistered', async () => {
  const component = pipelineComponent('shop', documentUrlOf('shop'));
  const { annotations } = component.metadata;
  const documents = { shop: toDocument({ stagse: [] }) };
  backend = await startHappyBackend({
    features: [
      provideService(coreServices.urlReader, documentReader(documents)),
    ],
    entities: [component],
  });
  backend.happyPath.leave();
  const titles = () => backend.notifications.map(({ title }) => title);
  const register = async (to: typeof annotations, count: number) => {
    component.metadata.annotations = to;
    await backend.runTask('read-documents');
    await until(() => titles().length >= count);
  };
  await until(() => titles().length > 0);
  const [alarm] = titles();

  await register({}, 2);
  await register(annotations, 3);

  expect(titles()).toEqual([
    alarm,
    expect.stringMatching(/^\[Resolved] .*no longer declares the pipeline/),
    alarm,
  ]);
  expect(backend.log.filter(({ level }) => level === 'error')).toEqual([]);
});
