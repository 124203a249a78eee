import { createBackendModule } from '@backstage/backend-plugin-api';
import {
  createStepRunner,
  promotionsExtensionPoint,
} from '@promotions/backstage-plugin-promotions-node';
import { startBackend } from '@promotions/testkit/backend';
import { describeAnyDatabase } from '@promotions/testkit/databases';
import { until } from '@promotions/testkit/engine';
import { BareRemote } from '@promotions/testkit/git';
import { rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { z } from 'zod';
import gitModule from '.';

jest.setTimeout(120_000);

const documentFor = (url: string) => `
apiVersion: promotions/v1alpha1
kind: Pipeline
metadata: { name: podinfo }
spec:
  stages:
    - name: prod
      promotion:
        steps:
          - { uses: git-clone, with: { url: '${url}' } }
          - { uses: yaml-update, with: { path: values.yaml, set: { tag: '\${{ freight.version }}' } } }
          - { uses: git-commit, id: commit, with: { message: 'Release by \${{ promotion.requestedBy }}' } }
          - { uses: git-push }
          - { uses: sync }
          - { uses: git-tag, with: { tag: 'prod-\${{ freight.version }}' } }
`;
const SUBJECT = 'Release by user:default/ada';

const cleanUps: Array<() => Promise<void>> = [];
afterEach(async () => {
  for (const cleanUp of cleanUps.splice(0).reverse()) {
    await cleanUp();
  }
});

describeAnyDatabase('a retry with a git server', databases => {
  async function setUp(
    files: Record<string, string> = { 'values.yaml': 'tag: 1.0.0\n' },
  ) {
    const remote = await BareRemote.start({}, files);
    cleanUps.push(() => remote.stop());
    const state = { syncFails: false };
    const sync = createStepRunner({
      uses: 'sync',
      description: 'Fails on demand',
      schema: { config: z.object({}) },
      run: async () =>
        state.syncFails
          ? { status: 'Failed', terminal: true }
          : { status: 'Succeeded' },
    });
    const syncModule = createBackendModule({
      pluginId: 'promotions',
      moduleId: 'sync',
      register: reg =>
        reg.registerInit({
          deps: { promotions: promotionsExtensionPoint },
          init: async ({ promotions }) => promotions.addStepRunner(sync),
        }),
    });
    const repositories = [
      { url: remote.url, paths: ['**'], allowLoopback: true },
    ];
    const backend = await startBackend({
      features: [gitModule, syncModule],
      documents: { podinfo: documentFor(remote.url) },
      database: (await databases.create()).database,
      config: { promotions: { grants: [{ name: 'deploy', repositories }] } },
    });
    cleanUps.push(() => backend.stop());
    const { id } = await backend.pipeline();
    const { client } = backend;
    const { alias } = await client.createFreight(id, {
      artifacts: [{ kind: 'generic', name: 'app', version: '2.0.0' }],
    });
    const ended = ({ promotion }: { promotion?: { id: string } }) =>
      until(async () => {
        const details = await client.getPromotion(promotion!.id);
        return details.finishedAt !== undefined && details;
      });
    const hook = join(remote.dir, 'served/.hooks/pre-receive');
    return {
      remote,
      state,
      client,
      promote: () =>
        backend
          .as('ada')
          .createPromotion(id, { stage: 'prod', freight: alias })
          .then(ended),
      retry: (failed: { id: string }) =>
        backend.as('rita').retryPromotion(failed.id).then(ended),
      rejectPushes: () =>
        writeFile(hook, '#!/bin/sh\nexit 1\n', { mode: 0o755 }),
      acceptPushes: () => rm(hook),
    };
  }

  it('does not push again, and tags the commit that was pushed', async () => {
    const { remote, state, client, promote, retry } = await setUp();
    state.syncFails = true;
    const failed = await promote();
    const pushed = await remote.served('rev-parse', 'main');
    await remote.commit('Unrelated', { 'other.txt': 'other\n' });
    state.syncFails = false;
    const retried = await retry(failed);
    expect(retried).toMatchObject({
      phase: 'Succeeded',
      retryStart: { message: 'Continues at sync.' },
    });
    expect(await remote.subjects()).toEqual(['Unrelated', SUBJECT, 'Begin']);
    expect(await remote.served('rev-parse', 'prod-2.0.0^{commit}')).toBe(
      pushed,
    );
    const { committed } = await client.getPromotionChanges(retried.id);
    expect(committed).toMatchObject([{ files: [{ path: 'values.yaml' }] }]);
  });

  it('pushes the commit that the server had rejected', async () => {
    const { remote, promote, retry, rejectPushes, acceptPushes } =
      await setUp();
    await rejectPushes();
    const failed = await promote();
    expect(failed.phase).toBe('Errored');
    expect(failed.desiredState).toBeUndefined();
    await acceptPushes();
    const retried = await retry(failed);
    expect(retried).toMatchObject({
      phase: 'Succeeded',
      retryStart: { message: 'Continues at git-push.' },
    });
    const commit = await remote.served('rev-parse', 'main');
    expect(failed.steps[2].output).toMatchObject({ commit });
    expect(retried.steps[3].output).toMatchObject({ commit, pushed: true });
    expect(await remote.subjects()).toEqual([SUBJECT, 'Begin']);
  });

  it('makes the change again if the branch has moved', async () => {
    const { remote, promote, retry, rejectPushes, acceptPushes } =
      await setUp();
    await rejectPushes();
    const failed = await promote();
    await acceptPushes();
    await remote.commit('Scale', {
      'values.yaml': 'tag: 1.0.0\nreplicas: 3\n',
    });
    const retried = await retry(failed);
    expect(retried.phase).toBe('Succeeded');
    expect(await remote.file('values.yaml')).toBe('tag: 2.0.0\nreplicas: 3');
    expect(retried.steps.filter(step => step.reusedFrom)).toEqual([]);
  });

  it('sees a file that was added to fix the failure', async () => {
    const { remote, promote, retry } = await setUp({});
    const failed = await promote();
    await remote.commit('Add values', { 'values.yaml': 'tag: 1.0.0\n' });
    expect(await retry(failed)).toMatchObject({
      phase: 'Succeeded',
      retryStart: { restartReason: 'NothingToReuse' },
    });
  });
});
