import { ConfigReader } from '@backstage/config';
import {
  Artifact,
  Pipeline,
} from '@promotions/backstage-plugin-promotions-common';
import request from 'supertest';
import { parse } from 'yaml';
import {
  configuredSenders,
  readConfig,
} from '@promotions/backstage-plugin-promotions-backend/internal';
import {
  autoPromotionPolicy,
  createTestApi,
  threeStagePipeline,
} from '@promotions/testkit/api';
import { describeSqlite } from '@promotions/testkit/databases';
import { ArgoCdNotifications } from './lib/argocd';
import {
  appliedKustomization,
  FluxEvent,
  forwardedByFlux,
  kubernetesTime,
  upgradedHelmRelease,
} from './lib/flux';
import { ClusterObject, isClusterObject, Notification } from './lib/kubernetes';
import { readPage } from './lib/pages';
import { readConfigBlock } from './lib/yaml';

const COMMIT = '6b1f9cde35a3d7a2dd6d2f0a9c4e4c8f0a1b2c3d';
const MINUTE = 60_000;

const PUSHED: Artifact = {
  kind: 'commit',
  name: 'podinfo',
  repository: 'https://git.example.com/apps/podinfo',
  commit: COMMIT,
};

const values = readPage('docs/reference/controller-notifications.md')
  .blocks.filter(({ language }) => language === 'yaml')
  .map(({ text }) => ({ text, value: parse(text) }));

const objects = values
  .filter(({ value }) => isClusterObject(value))
  .map(({ value }) => value as ClusterObject);

/** The senders that the page configures, first without mappings and then with. */
const configured = values
  .filter(({ value }) => value.promotions?.senders)
  .map(({ text }) =>
    configuredSenders(
      readConfig(new ConfigReader(readConfigBlock(text))).senders,
    ),
  );

const sendersNamed = (name: string) =>
  configured.flatMap(senders => senders.get(name) ?? []);

/** Creates a pipeline with one stage that waits for the events of one target. */
function oneStage(name: string, target: string): Pipeline {
  const [first] = threeStagePipeline().stages;
  const targets = [{ name: target, labels: {} }];
  return { ...threeStagePipeline(), stages: [{ ...first, name, targets }] };
}

describeSqlite('the documented cluster setup', databases => {
  /** Starts an API with the sender, and promotes the artifact. */
  async function promoted(
    sender: ReturnType<typeof sendersNamed>[number],
    artifact: Artifact,
    [stage, target] = ['prod', 'eu'],
  ) {
    const api = await createTestApi(await databases.create(), {
      pipeline: oneStage(stage, target),
      senders: { [sender.name]: sender },
    });
    api.state.configured.policies.push(autoPromotionPolicy('all'));
    await api.engine.createFreight(
      api.id,
      { artifacts: [artifact] },
      { ref: 'user:default/ada', kind: 'person' },
    );
    await api.settle();
    await api.finish(api.id, stage);
    await api.settle();
    const post = async ({ headers, body }: Notification) => {
      const response = await request(api.app)
        .post('/events/deployments')
        .set(headers)
        .send(body);
      await api.settle();
      return response.status;
    };
    const read = async () => (await api.store.readSnapshot(api.id))!;
    return {
      ...api,
      post,
      target: async () => (await read()).targets[0],
      isVerified: async () => {
        const { freight } = await read();
        expect(freight).toHaveLength(1);
        return Object.hasOwn(freight[0].status.verifiedIn, stage);
      },
      reports: async () =>
        (await api.store.listTimeline(api.id, { limit: 100 })).items.filter(
          ({ kind }) => kind === 'target.reported',
        ),
    };
  }

  /** Gives the sender the token of the documented Flux Secret. */
  const withFluxSecret = (sender: ReturnType<typeof sendersNamed>[number]) => ({
    ...sender,
    secrets: [
      objects.find(({ stringData }) => stringData?.token)!.stringData!.token,
    ],
  });

  it.each(sendersNamed('flux-eu').map((sender, n) => [n, sender] as const))(
    'verifies pushed freight through a Flux HelmRelease (%i)',
    async (_, sender) => {
      const { state, post, isVerified } = await promoted(
        withFluxSecret(sender),
        {
          kind: 'chart',
          repository: 'oci://ghcr.io/stefanprodan/charts',
          name: 'podinfo',
          version: '6.7.0',
        },
      );
      const release = { name: 'podinfo-prod', namespace: 'apps' };
      const event = upgradedHelmRelease(release, '6.7.0', state.now);

      expect(await isVerified()).toBe(false);
      expect(await post(forwardedByFlux(objects, event)!)).toBe(202);
      expect(await isVerified()).toBe(true);
    },
  );

  describe('a HelmRelease with tests', () => {
    const release = { name: 'podinfo-prod', namespace: 'apps' };
    const advised = objects.map(object => {
      const eventMetadata = {
        ...object.spec?.eventMetadata,
        'promotions.awaitTests': 'true',
      };
      return object.kind === 'Alert'
        ? { ...object, spec: { ...object.spec, eventMetadata } }
        : object;
    });

    async function upgraded(cluster: ClusterObject[]) {
      const api = await promoted(withFluxSecret(sendersNamed('flux-eu')[0]), {
        kind: 'generic',
        name: 'podinfo',
        version: '6.7.0',
      });
      const event = upgradedHelmRelease(release, '6.7.0', api.state.now);
      const send = (change: Partial<FluxEvent>) =>
        api.post(forwardedByFlux(cluster, { ...event, ...change })!);
      await send({});
      return { ...api, send };
    }

    it.each([
      ['TestSucceeded', 'info', true],
      ['TestFailed', 'error', false],
    ] as const)('waits for %s', async (reason, severity, verified) => {
      const { send, isVerified } = await upgraded(advised);
      expect(await isVerified()).toBe(false);
      expect(await send({ reason, severity })).toBe(202);
      expect(await isVerified()).toBe(verified);
    });

    it('names the setting if the Alert lacks it', async () => {
      const { send, target } = await upgraded(objects);
      await send({ reason: 'TestFailed', severity: 'error' });
      expect((await target()).message).toContain(
        "promotions.awaitTests: 'true'",
      );
    });
  });

  it.each([
    ['1.4.2', true],
    ['latest', false],
  ])(
    'matches an OCI artifact and an image that are both tagged %s: %s',
    async (tag, verified) => {
      const digest = (digit: string) => `sha256:${digit.repeat(64)}`;
      const { state, post, isVerified } = await promoted(
        withFluxSecret(sendersNamed('flux-eu')[0]),
        {
          kind: 'image',
          name: 'podinfo',
          repository: 'example.com/podinfo',
          tag,
          digest: digest('a'),
        },
        ['dev', 'dev'],
      );
      const object = { name: 'podinfo-dev', namespace: 'apps' };
      for (const event of appliedKustomization(
        object,
        `${tag}@${digest('b')}`,
        state.now,
      )) {
        await post(forwardedByFlux(objects, event)!);
      }
      expect(await isVerified()).toBe(verified);
    },
  );

  it.each(['latest', '2026.1.7'])(
    'matches an artifact tagged %s by its commit',
    async tag => {
      const { state, post, isVerified } = await promoted(
        withFluxSecret(sendersNamed('flux-eu')[0]),
        PUSHED,
        ['dev', 'dev'],
      );
      const object = { name: 'podinfo-dev', namespace: 'apps' };
      const revision = `${tag}@sha256:${'b'.repeat(64)}`;
      for (const event of appliedKustomization(object, revision, state.now)) {
        const metadata = {
          ...event.metadata,
          'kustomize.toolkit.fluxcd.io/originRevision': `main@sha1:${COMMIT}`,
        };
        await post(forwardedByFlux(objects, { ...event, metadata })!);
      }
      expect(await isVerified()).toBe(true);
    },
  );

  it('verifies pushed freight through a Flux Kustomization', async () => {
    const [sender] = sendersNamed('flux-eu');
    const { state, post, isVerified, target } = await promoted(
      withFluxSecret(sender),
      PUSHED,
      ['dev', 'dev'],
    );
    const events = appliedKustomization(
      { name: 'podinfo-dev', namespace: 'apps' },
      `main@sha1:${COMMIT}`,
      state.now,
    );
    const statuses: number[] = [];
    const verified: boolean[] = [];
    for (const event of events) {
      statuses.push(await post(forwardedByFlux(objects, event)!));
      verified.push(await isVerified());
    }

    expect(statuses).toEqual([202, 202, 202]);
    // The second event says that the health check has passed.
    expect(verified).toEqual([false, true, true]);
    expect(await target()).toMatchObject({
      phase: 'Succeeded',
      revision: `main@sha1:${COMMIT}`,
      drift: false,
    });
  });

  describe('for Argo CD', () => {
    async function synced() {
      const [sender] = sendersNamed('argocd-eu');
      const api = await promoted(sender, PUSHED);
      const controller = new ArgoCdNotifications(objects, {
        'promotions-token': sender.secrets[0],
      });
      const started = kubernetesTime(api.state.now);
      const running = {
        sync: { status: 'OutOfSync' },
        health: { status: 'Healthy' },
        operationState: {
          phase: 'Running',
          startedAt: started,
          operation: { sync: { revision: COMMIT }, retry: { limit: 5 } },
          message: 'waiting for "completion"',
        },
      };
      const done = (health: string, since = api.state.now) => ({
        sync: { status: 'Synced', revision: COMMIT },
        health: { status: health, lastTransitionTime: kubernetesTime(since) },
        summary: { images: ['ghcr.io/stefanprodan/podinfo:6.7.0'] },
        operationState: {
          ...running.operationState,
          phase: 'Succeeded',
          message: 'successfully synced (all tasks run)',
          finishedAt: started,
          syncResult: { revision: COMMIT },
        },
      });
      return {
        ...api,
        running,
        done,
        process: (status: object, send = api.post) =>
          controller.process({ ...status }, api.state.now, send),
      };
    }

    it('verifies pushed freight', async () => {
      const { process, running, done, pass, target, isVerified } =
        await synced();
      await process({ health: { status: 'Healthy' } });
      expect(await target()).toBeUndefined();
      await process(running);
      expect(await target()).toMatchObject({
        phase: 'Started',
        revision: COMMIT,
      });
      pass(2000);
      await process(done('Progressing'));
      expect(await isVerified()).toBe(false);
      pass(2000);
      await process(done('Healthy'));
      expect(await isVerified()).toBe(true);
      expect(await target()).toMatchObject({
        phase: 'Succeeded',
        url: 'https://argocd.example.com/applications/argocd/podinfo-prod',
        message: 'successfully synced (all tasks run)',
      });
    });

    it('resends a rejected notification, but not an accepted one', async () => {
      const { process, running, done, pass, isVerified, reports } =
        await synced();
      await process(running);
      pass(2000);
      const healthy = done('Healthy');
      await process(healthy, async () => 503);
      expect(await isVerified()).toBe(false);
      pass(MINUTE);
      await process(healthy);
      expect(await isVerified()).toBe(true);
      pass(MINUTE);
      await process(healthy);
      expect(await reports()).toHaveLength(2);
    });

    it('reports a sync that immediately follows another', async () => {
      const { process, done, pass, target } = await synced();
      await process(done('Healthy'));
      const first = await target();
      pass(5000);
      const { operationState, ...status } = done('Healthy');
      const finishedAt = '2026-12-01T12:00:05Z';
      await process({
        ...status,
        operationState: { ...operationState, finishedAt },
      });
      expect((await target())?.at).not.toBe(first?.at);
    });

    it('reports the loss and recovery of health', async () => {
      const { process, done, pass, target } = await synced();
      for (const [health, phase] of [
        ['Healthy', 'Succeeded'],
        ['Degraded', 'Failed'],
        ['Progressing', 'Failed'],
        ['Healthy', 'Succeeded'],
      ]) {
        await process(done(health));
        expect(await target()).toMatchObject({ phase });
        pass(MINUTE);
      }
    });
  });

  it('forwards Flux events only for the documented objects', () => {
    const event = (name: string): FluxEvent =>
      upgradedHelmRelease({ name, namespace: 'apps' }, '1.0.0', new Date());

    expect(forwardedByFlux(objects, event('podinfo-prod'))).toBeDefined();
    expect(forwardedByFlux(objects, event('other'))).toBeUndefined();
  });
});
