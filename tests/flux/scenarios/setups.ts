import { findCondition } from '../lib/Manifest';
import { subscribeToChart } from '../lib/pipeline';
import { Scenario } from '../lib/Scenario';
import { SPARE_COMPONENT } from '../lib/ScenarioSuite';
import { waitFor } from '../lib/waitFor';

export const setupScenarios: Scenario[] = [
  {
    title: 'says what to set if events name only the chart',
    cases: [['valuesWithoutAnnotation', 'events']],
    async run(shop) {
      await shop.promote('1.1.0');
      await shop.site.expectState({ git: '1.1.0', pods: ['1.1.0'] });
      await shop.waitForFinding(
        /event\.toolkit\.fluxcd\.io\/promotions\.version/,
      );
    },
  },
  {
    title: 'says that a Kustomization without wait checks no workload',
    cases: [
      ['overlay', 'step'],
      ['overlay', 'condition', 'no-wait'],
      ['overlay', 'events'],
    ],
    spec: { wait: false },
    async run(shop) {
      shop.site.setUnready('1.1.0');
      await shop.promote('1.1.0');
      await shop.site.expectState({
        git: '1.1.0',
        pods: ['1.0.0', '1.1.0 unready'],
      });
      await shop.waitForFinding(/^running: .*wait: true/);
      await shop.expectNoFinding(/^verified/m);
    },
  },
  {
    title: 'takes the wait of a HelmRelease as evidence',
    cases: [
      ['values', 'step'],
      ['values', 'condition'],
      ['values', 'events'],
    ],
    async run(shop) {
      await shop.release('1.1.0');
      expect((await shop.waitForFinding(/^verified/)).tone).toBe('success');
    },
  },
  {
    title:
      'deploys a chart that was just published, without failing its parent',
    cases: [['chart', 'step', 'new-chart']],
    async run(shop) {
      const { flux, layout } = shop.site;
      await flux.patch(layout.parent!, { spec: { wait: true, timeout: '1m' } });

      await shop.release('1.1.0');
      const reasons = shop.recorder
        .listStates(shop.name)
        .map(it => findCondition(it, 'Ready')?.reason);
      expect(reasons).not.toContain('HealthCheckFailed');
    },
  },
  {
    title: "starts after the removal of another chart's pipeline",
    cases: [['chart', 'step']],
    async prepare({ portal, site }) {
      await portal.declare(SPARE_COMPONENT, {
        ...subscribeToChart(site.charts.url, SPARE_COMPONENT),
        stages: [{ name: 'prod', targets: [{ name: 'prod' }] }],
      });
      await portal.remove(SPARE_COMPONENT);
      expect(await portal.listPipelines(SPARE_COMPONENT)).not.toMatchObject([
        { state: 'Active' },
      ]);
    },
    async run(shop) {
      const [pipeline] = await shop.portal.listPipelines(shop.name);
      expect(pipeline.unconfirmed).toBeFalsy();
      await shop.release('1.1.0');
    },
  },
  {
    title: 'promotes the chart that Flux has installed in dev',
    cases: [['weave', 'events']],
    async run(shop) {
      const { site, client, name } = shop;
      await site.charts.publish(site.recipe, '1.1.0');
      await site.flux.request(site.helmRepository);
      await waitFor(async () =>
        expect(
          (await client.getFreight(name, '1.1.0')).status.verifiedIn,
        ).toHaveProperty('dev'),
      );
      await site.expectState({ git: '1.0.0', pods: ['1.0.0'] });

      await client.createPromotion(name, { stage: 'prod', freight: '1.1.0' });
      await shop.expectVerified('1.1.0');
    },
  },
  {
    title: 'shows the version in git after a revert of external values',
    cases: [['valuesFrom', 'step']],
    async run(shop) {
      const { site, client, name } = shop;
      await shop.release('1.0.1', '1.1.0');
      await site.commitVersion('1.0.1');
      await site.expectState({ git: '1.0.1', pods: ['1.0.1'] });
      await client.refreshPipeline(name);

      await shop.waitForFinding(/^changedOutside/);
      const { id } = await client.getFreight(name, '1.0.1');
      const { stage } = await shop.readBoard();
      expect(stage.serving?.given.freight).toEqual([id]);
    },
  },
  {
    title: 'keeps a tag that was edited without its annotation',
    cases: [['values', 'events']],
    async run(shop) {
      const { site, client, name } = shop;
      await shop.release('1.1.0');
      await shop.publish('1.2.0');
      await site.commitVersion('1.2.0');
      await site.expectState({ git: '1.2.0', pods: ['1.2.0'] });
      await client.refreshPipeline(name);

      const { actions } = await shop.waitForFinding(/^changedOutside/);
      expect(actions[0].text).toMatch(/^Keep 1.2.0 /);
      await client.createPromotion(name, { stage: 'prod', freight: '1.2.0' });
      await shop.expectVerified('1.2.0');
    },
  },
];
