import { Gate } from '@promotions/backstage-plugin-promotions-common';
import {
  decide,
  displayVersion,
  GENERATED_REF,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { describeEachDatabase } from '@promotions/testkit/databases';
import { ADA, aFreeze, aPolicy } from '@promotions/testkit/engine';
import { matchPipelines } from '../../../database/identityMatching/matchPipelines';
import { readSnapshot } from '../../../engine/changePipeline';
import { OutboxRecorder } from '../../../integrations/outbox/__testUtils__/OutboxRecorder';
import {
  external,
  GeneratedWorld,
  generatedWorld,
  promoted,
} from '../__testUtils__/generatedWorld';

const PROD = [external('prod', { healthy: ['Healthy'] })];
const VERSION = {
  artifacts: [{ kind: 'generic' as const, name: 'app', version: '1.0.0' }],
};

describeEachDatabase('a generated pipeline', databases => {
  let world: GeneratedWorld;
  beforeEach(async () => {
    world = await generatedWorld(databases);
  });

  const listTopics = async () =>
    (await OutboxRecorder.drain(world)).map(it => it.topic);
  const mandate = (gate: Gate) =>
    world.state.configured.policies.push(
      aPolicy('release', { stages: ['prod'], gates: [gate] }),
    );
  /** Returns the state of the mandatory requirement of `prod`. */
  async function evaluate(id: string, version = '1.0.0') {
    const snapshot = await readSnapshot(world.access, id);
    const { status, message } = decide({
      snapshot,
      stage: snapshot.pipeline.stages.at(-1)!,
      freight: snapshot.freight.find(it => displayVersion(it) === version)!,
      now: world.access.now(),
    }).requirements.find(it => it.policy)!;
    return `${status}: ${message}`;
  }
  async function breakProduction(notify: boolean) {
    const id = await world.generate('shop', PROD, notify);
    await world.deploy(id, 'prod', 'acme/shop:1.0.0');
    await world.setHealth(id, 'prod', 'True');
    await world.setHealth(id, 'prod', 'False');
    await world.wait(10);
    await world.setHealth(id, 'prod', 'False');
    return id;
  }
  async function declareAndPromote(name: string) {
    const id = await world.declare(name, [promoted('prod')]);
    const { freight } = await world.engine.createFreight(id, VERSION, ADA);
    await world.engine.createPromotion(
      id,
      { stage: 'prod', freight: freight.id },
      ADA,
    );
    await world.finish(id, 'prod');
    return id;
  }
  async function declareDependent() {
    mandate({
      kind: 'dependency',
      name: 'shop',
      relation: 'dependsOn',
      stage: 'prod',
    });
    const id = await world.declare('web', [promoted('prod')]);
    await world.engine.createFreight(id, VERSION, ADA);
    return id;
  }

  it.each([false, true])('follows notify: %s', async notify => {
    const id = await breakProduction(notify);
    world.state.configured.freezes.push(aFreeze('sale'));
    await world.deploy(id, 'prod', 'acme/shop:1.1.0');
    await world.setHealth(id, 'prod', 'Unknown', {
      diagnosis: { outage: 'Argo CD main' },
    });
    expect(await world.store.listOutageFacts()).toHaveLength(Number(notify));
    await world.generate('shop', undefined, notify);

    expect(new Set(await listTopics())).toEqual(
      new Set(
        notify ? ['stage-unhealthy', 'changed-outside', 'document-broken'] : [],
      ),
    );
  });

  it('notifies an open problem once when the team adopts it, and then its end', async () => {
    const id = await breakProduction(false);
    expect(await listTopics()).toEqual([]);

    await world.declare('shop', PROD, id);
    await world.wait(10);
    await world.setHealth(id, 'prod', 'False');
    expect(await listTopics()).toEqual(['stage-unhealthy']);

    await world.setHealth(id, 'prod', 'True');
    await world.wait(10);
    expect(await OutboxRecorder.drain(world)).toMatchObject([
      { title: expect.stringContaining('[Resolved]') },
    ]);
  });

  it("is no dependency, and does not hide the errors of the team's first file", async () => {
    const web = await declareDependent();
    await world.generate('shop');
    expect(await evaluate(web)).toMatch(/^Met: No related entity/);
    const id = await world.generate('shop', PROD);
    expect(await evaluate(web)).toMatch(/^Met: No related entity/);
    expect(await listTopics()).toEqual([]);

    await world.declare('shop', undefined, id);

    expect(await evaluate(web)).toMatch(/^Unmet: shop has no valid pipeline/);
    expect(await listTopics()).toEqual(['document-broken']);
  });

  it('becomes a dependency with its external releases after the adoption', async () => {
    const web = await declareDependent();
    const id = await world.declare(
      'shop',
      PROD,
      await world.generate('shop', PROD),
    );
    expect(await evaluate(web)).toMatch(/^Unmet/);
    await world.deploy(id, 'prod', 'acme/shop:1.0.0');
    expect(await evaluate(web)).toMatch(/^Waiting/);
    const [freight] = (await readSnapshot(world.access, web)).freight;
    await world.engine.createPromotion(
      web,
      { stage: 'prod', freight: freight.id, request: true },
      ADA,
    );
    await world.wait(0);

    await world.setHealth(id, 'prod', 'True');

    expect(await evaluate(web)).toBe('Met: shop is ready in prod.');
    const { promotions } = await readSnapshot(world.access, web);
    expect(promotions).toMatchObject([{ phase: 'Running' }]);
  });

  it('is no way around a dependency, or the notice of an external stage', async () => {
    const id = await declareAndPromote('shop');
    const web = await declareDependent();

    await world.archive('shop');
    expect(await world.generate('shop', PROD)).not.toBe(id);
    expect(await evaluate(web)).toMatch(/^Unmet: shop no longer has the stage/);

    await world.declare('shop', PROD, id);
    expect(await listTopics()).toContain('changed-outside');
  });

  it.each([
    ['staging', 'Waiting', 'Met'],
    ['unowned', 'Unmet', 'Unmet'],
  ])(
    'meets verifiedIn only with what %s runs after the adoption',
    async (application, soaking, soaked) => {
      const clusters = [{ cluster: 'main', names: ['staging'] }];
      await world
        .call('post', '/environments')
        .send({ name: 'staging', owns: { clusters } })
        .expect(201);
      mandate({
        kind: 'verifiedIn',
        name: 'tested',
        environment: 'staging',
        soak: 600_000,
      });
      const staging = external('staging', {
        environment: 'staging',
        healthy: ['Healthy'],
      });
      const id = await world.generate('shop', [staging, ...PROD]);
      for (const version of ['1.0.0', '1.1.0']) {
        await world.deploy(id, 'staging', `acme/shop:${version}`, application);
        await world.setHealth(id, 'staging', 'True');
        await world.wait(60);
      }
      await world.setHealth(id, 'staging', 'False');

      await world.declare('shop', [staging, promoted('prod')], id);
      expect(await evaluate(id, '1.1.0')).toMatch(/^Unmet/);
      await world.setHealth(id, 'staging', 'True');
      expect(await evaluate(id, '1.1.0')).toMatch(`${soaking}:`);
      await world.wait(10);

      expect(await evaluate(id, '1.1.0')).toMatch(`${soaked}:`);
      expect(await evaluate(id, '1.0.0')).toMatch(/^Unmet/);
    },
  );

  it('refuses versions from callers', async () => {
    const path = `/pipelines/${await world.generate('shop', PROD)}`;

    const { body } = await world
      .call('post', `${path}/freight`)
      .send(VERSION)
      .expect(409);

    expect(body.error.message).toContain('Add a pipeline document first.');
    expect((await world.get(`${path}/board`)).permissions.createFreight).toBe(
      false,
    );
  });

  const isUnconfirmed = async (id: string) =>
    (await world.store.getPipeline(id))!.unconfirmed === true;

  it('is not the predecessor of another pipeline from its catalog file', async () => {
    const id = await world.generate('shop', PROD);
    await world.deploy(id, 'prod', 'acme/shop:1.0.0');
    await world.archive('shop');

    expect(await isUnconfirmed(await world.generate('blog', PROD))).toBe(false);
    expect(await isUnconfirmed(await world.declare('web', PROD))).toBe(false);
  });

  it('is compared with earlier pipelines only when the team adopts it', async () => {
    await declareAndPromote('shop');
    await world.archive('shop');

    const id = await world.generate('blog', PROD);
    expect(await isUnconfirmed(id)).toBe(false);
    await world.declare('blog', PROD, id);
    expect(await isUnconfirmed(id)).toBe(true);
  });

  it('has no warnings and no entries for its document in the change log', async () => {
    const stages = [external('prod', { gates: [{ wait: '1h' }] })];
    const id = await world.generate('shop', stages);
    const count = async () => [
      (await world.validator.warningsOf((await world.store.getPipeline(id))!))
        .length,
      (await world.get('/change-log')).items.length,
    ];
    expect(await count()).toEqual([0, 0]);

    await world.declare('shop', stages, id);

    expect(await count()).not.toContain(0);
  });
});

it('continues a generated pipeline with the first of several declared ones', () => {
  const generated = {
    id: '1',
    ref: GENERATED_REF,
    name: 'shop',
    hasDocument: true,
  };
  const declared = ['app', 'config'].map(name => ({ name, ref: 'url:file' }));

  expect(matchPipelines(declared, [generated])).toEqual([generated, undefined]);
});
