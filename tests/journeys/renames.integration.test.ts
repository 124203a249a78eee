import { until } from '@promotions/testkit/engine';
import {
  ArgoCd,
  ARGOCD_NAMESPACE,
} from '../../plugins/promotions-backend-module-kubernetes/src/__testUtils__/ArgoCd';
import { ArgoCdTarget } from './lib/ArgoCdTarget';
import { JOURNEY_TIMEOUT_MS, runJourney } from './lib/Journey';
import { applicationMetadata, StartTarget } from './lib/Target';
import { World } from './lib/World';

jest.setTimeout(JOURNEY_TIMEOUT_MS);

const APPLICATIONS = {
  apiVersion: 'argoproj.io/v1alpha1',
  plural: 'applications',
};
const DEPLOYMENTS = { apiVersion: 'apps/v1', plural: 'deployments' };
const TIMEOUT_MS = 180_000;

let argoCd: ArgoCd;

beforeAll(async () => {
  argoCd = await ArgoCd.start();
});
afterAll(() => argoCd?.stop());

const target: StartTarget<ArgoCdTarget> = (component, git) =>
  ArgoCdTarget.start(argoCd, component, git);

/** Waits until a row of `promotions status` matches. */
async function shows(world: World, row: RegExp) {
  let status = '';
  await until(async () => {
    status = await world.cli('status');
    return status.split('\n').some(line => row.test(line));
  }, TIMEOUT_MS).catch(() => {
    throw new Error(`No row matches ${row}:\n${status}`);
  });
}

async function outsideChanges({ client }: World) {
  const { items } = await client.listChangeLog({ category: 'writes' });
  return items.filter(({ kind }) => kind === 'outside');
}

function setImage(world: World, stage: string, tag: string) {
  const { name, image } = world.service;
  const containers = [{ name: 'app', image: `${image}:${tag}` }];
  return argoCd.plane.admin(`${name}-${stage}`).patch(DEPLOYMENTS, 'web', {
    spec: { template: { spec: { containers } } },
  });
}

it.concurrent('records only what it sees in the cluster', () =>
  runJourney({ name: 'seen', target }, async (_, world) => {
    const { git, client, pipelineId } = world;
    await world.publish('1.0.0');
    await shows(world, /^staging +1.0.0 +Verified/);

    await setImage(world, 'prod', '0.9.0');
    await shows(world, /^prod +0.9.0 +Not promoted/);

    await setImage(world, 'staging', 'hotfix');
    await shows(world, /^staging +hotfix +Drifted/);
    const { status } = await client.getFreight(pipelineId, '1.0.0');
    expect(status.rolledBackFrom ?? {}).toEqual({});

    const path = 'app/base/workloads.yaml';
    const { repositories } = git.github.server;
    const file = await repositories.file('deploy', await git.head(), path);
    await git.commit({
      [path]: String(file!.content).replaceAll('web', 'api'),
    });
    await world.publish('1.1.0');
    await shows(world, /^dev +1.1.0 +Deployed.*Deployment web is not in git/);
    expect(await outsideChanges(world)).toEqual([]);
  }),
);

it.concurrent('follows a renamed Application and a renamed stage', () =>
  runJourney({ name: 'named', target }, async (_, world) => {
    const { git, client, pipelineId } = world;
    const dev = async () => (await client.getBoard(pipelineId)).stages[0];
    await world.publish('1.0.0');
    await shows(world, /^staging +1.0.0 +Verified/);

    const name = 'named-first';
    const { annotations } = applicationMetadata('named', 'dev');
    await argoCd.plane.namespace(name);
    await argoCd.createApplication(
      { name, annotations },
      {
        source: {
          repoURL: git.github.cloneUrl,
          targetRevision: 'main',
          path: 'app/dev',
        },
        syncPolicy: { automated: {} },
      },
    );
    await argoCd.plane
      .admin(ARGOCD_NAMESPACE)
      .delete(APPLICATIONS, 'named-dev');
    const promotion = {
      argocd: { cluster: 'test', name },
      kustomize: { path: 'app/dev' },
    };
    await world.declare({ name: 'dev', promotion });
    await until(async () => {
      const { conditions } = await dev();
      const watched = conditions.filter(({ type }) =>
        type.startsWith('ArgoCD'),
      );
      return watched
        .map(it => `${it.type} ${it.status}`)
        .join()
        .match(/^ArgoCD.named-first.\w+ True$/);
    }, TIMEOUT_MS);

    await argoCd.patchApplication(name, {
      metadata: { annotations: { 'promotions.stage': 'development' } },
    });
    await world.declare({ name: 'development', promotion });
    expect(await world.cli('status')).toMatch(/^development +1.0.0 +Verified/m);
    await world.publish('1.1.0');
    await shows(world, /^staging +1.1.0 +Verified/);
    expect(await world.cli('rollback', 'development', '1.0.0')).toBeTruthy();
    await shows(world, /^development +1.0.0 /);
    expect(await outsideChanges(world)).toEqual([]);
  }),
);

it.concurrent(
  'takes no manual sync of an overridden image for a rollback',
  () =>
    runJourney({ name: 'pinned', target }, async (_, world) => {
      const { git, client, pipelineId, service } = world;
      await world.publish('1.0.0');
      await shows(world, /^staging +1.0.0 +Verified/);
      const images = [`${service.image}:1.0.0`];
      await argoCd.patchApplication('pinned-dev', {
        spec: { source: { kustomize: { images } } },
      });
      await world.publish('1.1.0');
      await shows(world, /^dev +1.0.0 .*overrid/);

      await git.commit({ 'README.md': 'Deployments\n' });
      await world.target.sync('dev');
      const head = await git.head();
      await until(async () => {
        const [dev] = (await client.getBoard(pipelineId)).stages;
        const { changes } =
          dev.conditions.find(it => it.diagnosis?.changes)?.diagnosis ?? {};
        return (
          changes?.at(-1)?.to.includes(head) &&
          dev.targets[0].state?.phase === 'Succeeded'
        );
      }, TIMEOUT_MS);

      const { status } = await client.getFreight(pipelineId, '1.1.0');
      expect(status.rolledBackFrom ?? {}).toEqual({});
    }),
);
