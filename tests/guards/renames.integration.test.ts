import { until } from '@promotions/testkit/engine';
import { PERMISSIONS, useCompany } from './lib/Company';
import { rejectsExceptIn } from './lib/policies';
import { Yaml } from './lib/setUps';

const GATE = 'release/release';

describe.each(PERMISSIONS)(
  'a renamed stage, with permissions %s',
  permissions => {
    const company = useCompany({
      permissions,
      setUp: 'recipe',
      automatic: true,
      policy: rejectsExceptIn('user:default/paul', ['reserved']),
      configure(promotions) {
        promotions.policies = [
          { name: 'careful', stages: ['careful'], autoPromotion: false },
          { name: 'fast', stages: ['careful*'], autoPromotion: true },
          ...promotions.policies.filter((it: Yaml) => !it.autoPromotion),
        ];
        const window = { from: '2020-01-01T00:00:00Z' };
        promotions.freezes = [
          {
            name: 'thaw',
            reason: 'Audit',
            stages: ['frozen*'],
            windows: [window],
          },
        ];
      },
    });
    const rita = () => company.backend.as('rita');
    const idOf = async (component: string) =>
      (await company.pipeline(component)).id;

    /** Declares one stage that writes to the production overlay. */
    const declare = (component: string, name: string, extra: Yaml = {}) =>
      company.declare(component, spec => {
        const kustomize = { path: `${component}/prod` };
        spec.stages = [
          { name, ...extra, promotion: { kustomize, ...extra.promotion } },
        ];
      });

    const stageOf = async (component: string) =>
      (await rita().getBoard(await idOf(component))).stages[0];

    async function approve(component: string, stage: string, freight: string) {
      await company.publish(component, freight);
      const approval = {
        stage,
        freight,
        gate: GATE,
        decision: 'approve' as const,
      };
      await rita().approve(await idOf(component), approval);
    }

    async function release(component: string, stage: string, version: string) {
      await approve(component, stage, version);
      await company.promote(component, stage, version);
      await until(async () =>
        (await stageOf(component)).findings!.some(
          it => it.kind === 'committed',
        ),
      );
    }

    async function unmet(component: string, stage: string, freight: string) {
      const { items } = await company.backend.serviceClient.getDecisions(
        await idOf(component),
        {
          stage,
          freight,
        },
      );
      return items[0].requirements
        .filter(({ status }) => status !== 'Met')
        .map(({ kind }) => kind);
    }

    it('keeps its version, history, way back, pause, rejections and approvals', async () => {
      const id = await idOf('orders');
      await declare('orders', 'prod');
      await release('orders', 'prod', '1.1.0');
      await release('orders', 'prod', '1.2.0');
      await approve('orders', 'prod', '1.3.0');
      await approve('orders', 'prod', '1.4.0');
      await rita().rejectFreight(id, {
        freight: '1.4.0',
        stage: 'prod',
        reason: 'Leaks',
      });
      await rita().setHold(id, { stage: 'prod', origin: 'default' });
      const before = await stageOf('orders');

      await declare('orders', 'production');

      const stage = 'production';
      expect(await stageOf('orders')).toMatchObject({
        name: stage,
        findings: expect.arrayContaining([
          expect.objectContaining({ kind: 'committed' }),
        ]),
        serving: { freight: before.serving!.freight },
        rollback: { freight: before.rollback!.freight },
        holds: [{ stage }],
      });
      expect((await rita().listPromotions(id, { stage })).items).toHaveLength(
        2,
      );
      expect(await unmet('orders', stage, '1.3.0')).toEqual([]);
      expect(await unmet('orders', stage, '1.4.0')).toContain('rejected');
      expect(await company.promote('orders', stage, '1.1.0')).toMatchObject({
        phase: 'Succeeded',
        rollback: expect.anything(),
      });
      const { items } = await rita().listTimeline(id, { limit: 100 });
      expect(items.map(({ kind }) => kind)).toContain('stage.renamed');
      expect(items.map(({ kind }) => kind)).not.toContain(
        'stage.changedOutside',
      );

      await declare('orders', 'live');
      const { status } = await rita().getFreight(id, '1.2.0');
      expect(Object.keys(status.rolledBackFrom!)).toEqual(['live']);
    });

    describe('gains nothing', () => {
      const elsewhere = { promotion: { kustomize: { path: 'payments/dev' } } };
      // Each test starts with a stage that has no former names.
      beforeEach(() => declare('payments', 'start', elsewhere));

      let version = 0;
      async function approved(name: string, extra?: Yaml) {
        const freight = `2.${++version}.0`;
        await declare('payments', name, extra);
        await approve('payments', name, freight);
        expect(await unmet('payments', name, freight)).not.toContain(
          'approval',
        );
        return freight;
      }

      it('loses its approvals if the plan changes too', async () => {
        const freight = await approved('a');
        await declare('payments', 'b', {
          promotion: { branch: 'main', vars: { x: 1 } },
        });
        expect(await unmet('payments', 'b', freight)).toEqual(['approval']);
      });

      it.each([
        '${{ stage.name }}',
        '${{ stage.name + "" }}',
        'shop-${{ promotion.stage }}',
        '${{ promotion.stage + "" }}',
      ])('loses its approvals if a task acts on %s', async value => {
        const extra = {
          promotionTasks: [{ uses: 'compose-output', with: { value } }],
        };
        const freight = await approved(`c${version}`, extra);
        await declare('payments', `d${version}`, extra);
        expect(await unmet('payments', `d${version}`, freight)).toEqual([
          'approval',
        ]);
      });

      it('stays under a freeze of its former name', async () => {
        const freight = await approved('frozen');
        await declare('payments', 'thawed');
        await declare('payments', 'thawed', { description: 'Edited again' });
        expect(await unmet('payments', 'thawed', freight)).toContain('freeze');
      });

      it('is not promoted to automatically if its former name was not', async () => {
        await declare('payments', 'careful');
        await declare('payments', 'careful-no-more');
        expect((await stageOf('payments')).autoPromotion).toMatchObject({
          enabled: false,
          policy: 'careful',
        });
      });

      it('requires the permissions of its former name', async () => {
        // Only a portal's own policy can select stages by name.
        await company.restart(undefined, { permissions: 'on' });
        const id = await idOf('payments');
        const paul = company.backend.as('paul');
        const reject = (stage: string, freight: string) =>
          paul.rejectFreight(id, { stage, freight, reason: 'Leaks' });
        const denied = {
          cause: { message: expect.stringContaining('also as open, reserved') },
        };
        await reject('open', await approved('open'));
        const freight = await approved('reserved');

        await declare('payments', 'tmp');
        await expect(reject('tmp', freight)).rejects.toMatchObject(denied);

        await declare('payments', 'detour', elsewhere);
        await declare('payments', 'tmp');
        await expect(reject('tmp', freight)).rejects.toMatchObject(denied);
        await company.restart();
      });

      it('stays under a freeze if its history cannot follow', async () => {
        await approved('used');
        await declare('payments', 'aside', elsewhere);
        const freight = await approved('frozen-too');
        await declare('payments', 'used');
        expect(await unmet('payments', 'used', freight)).toEqual(
          expect.arrayContaining(['freeze', 'approval']),
        );
        const { items } = await rita().listTimeline(await idOf('payments'));
        expect(items.find(it => it.kind === 'stage.renamed')!.message).toMatch(
          /^frozen-too was renamed to used. Its history did not follow/,
        );
      });

      it('takes no history from another service in the same overlay', async () => {
        const declareFor = (name: string, origin: string) =>
          company.declare('payments', spec => {
            const kustomize = { path: 'payments/prod' };
            const subscriptions = [{ image: { repository: spec.image } }];
            delete spec.image;
            spec.origins = ['default', 'worker'].map(it => ({
              name: it,
              subscriptions,
            }));
            spec.stages = [
              { name, freight: [{ origin }], promotion: { kustomize } },
            ];
          });
        await declareFor('web-prod', 'default');
        const id = await idOf('payments');
        await rita().setHold(id, { stage: 'web-prod', origin: 'default' });
        await declareFor('worker-prod', 'worker');
        const { items } = await rita().listTimeline(id, {
          stage: 'worker-prod',
        });
        expect(items.map(it => it.kind)).toEqual([]);
      });

      it('takes no history from a stage that wrote elsewhere', async () => {
        const kustomize = { path: 'payments/staging' };
        await declare('payments', 'rehearsal', { promotion: { kustomize } });
        await company.publish('payments', '3.0.0');
        await company.promote('payments', 'rehearsal', '3.0.0');
        await declare('payments', 'stolen');
        expect((await stageOf('payments')).current).toEqual([]);
        expect(await unmet('payments', 'stolen', '3.0.0')).toEqual([
          'approval',
        ]);
      });
    });
  },
);
