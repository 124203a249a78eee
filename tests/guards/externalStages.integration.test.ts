import { NotificationSendOptions } from '@backstage/plugin-notifications-node';
import { freightVersion } from '@promotions/backstage-plugin-promotions-common';
import { until } from '@promotions/testkit/engine';
import { reportDeployment } from '@promotions/testkit/http';
import { stringify } from 'yaml';
import { PERMISSIONS, useCompany } from './lib/Company';
import { Yaml } from './lib/setUps';
import { overlayPath } from './lib/teams';

const CLUSTER = { name: 'cluster', secret: 'the-secret-of-the-cluster' };

describe.each(PERMISSIONS)(
  'an external stage, with permissions %s',
  permissions => {
    const company = useCompany({
      permissions,
      setUp: 'recipe',
      configure(promotions) {
        const [preProduction, production] = promotions.environments;
        promotions.senders = [
          { name: CLUSTER.name, secrets: [CLUSTER.secret] },
        ];
        promotions.secrets = { prod_token: 'the-token-of-production' };
        promotions.grants[0].secrets = ['prod_token'];
        promotions.grants[0].repositories[1].paths.push('orders/lab');
        preProduction.owns.targets = ['staging-eu'];
        production.owns.secrets = ['prod_token'];
        production.owners = ['group:default/visitors'];
        const windows = [{ from: '2020-01-01T00:00:00Z' }];
        promotions.freezes = [
          { name: 'audit', reason: 'Audit', stages: ['frozen'], windows },
        ];
      },
    });
    const admin = () => company.backend.as('adam');

    /** Declares one external stage, which reads an overlay. */
    const declare = (
      component: string,
      name: string,
      overlay: string,
      extra: Yaml = {},
    ) =>
      company.declare(component, spec => {
        const kustomize = { path: `${component}/${overlay}` };
        const promotion = { strategy: 'external', kustomize };
        spec.stages = [
          { name, targets: [{ name: 'eu' }], promotion, ...extra },
        ];
      });

    function overlayWith(component: string, overlay: string, newTag: string) {
      const images = [{ name: company.imageOf(component), newTag }];
      return { [overlayPath(component, overlay)]: stringify({ images }) };
    }

    async function commit(component: string, overlay: string, tag: string) {
      await company.publish(component, tag);
      const files = overlayWith(component, overlay, tag);
      const hash = await company.github.repo.commit(files);
      await company.backend.runTask('poll-desired-state');
      return hash;
    }

    const report = (
      component: string,
      stage: string,
      revision: string,
      target = 'eu',
    ) =>
      reportDeployment(company.backend.url, CLUSTER, {
        entityRef: `component:default/${component}`,
        stage,
        target,
        revision,
      });

    const verificationOf = (component: string, stage: string, tag: string) =>
      until(async () => {
        const { items } = await admin().listFreight(component, {});
        return items.find(it => freightVersion(it) === tag)?.status.verifiedIn[
          stage
        ];
      });

    const notificationWith = (text: string) =>
      until(async () =>
        company.notifications.find(it => it.payload.title.includes(text)),
      );

    const recipientsOf = ({ recipients }: NotificationSendOptions) =>
      recipients.type === 'entity' && [recipients.entityRef].flat().sort();

    it("counts for an environment only if the environment's file has the version", async () => {
      const environment = 'pre-production';
      await declare('orders', 'qa', 'staging');
      await report('orders', 'qa', await commit('orders', 'staging', '1.1.0'));
      expect(await verificationOf('orders', 'qa', '1.1.0')).toMatchObject({
        environment,
        deployed: true,
      });

      await company.publish('orders', '1.2.0');
      const unmerged = await company.github.repo.commit(
        overlayWith('orders', 'staging', '1.2.0'),
        { branch: 'unmerged', from: 'main' },
      );
      await report('orders', 'qa', unmerged);
      expect(await verificationOf('orders', 'qa', '1.2.0')).toMatchObject({
        environment,
        deployed: false,
      });
    });

    it("does not count for an environment by naming the environment's target", async () => {
      const target = 'staging-eu';
      await company.github.repo.commit(overlayWith('orders', 'lab', '1.0.0'));
      await declare('orders', 'lab', 'lab', { targets: [{ name: target }] });
      await report(
        'orders',
        'lab',
        await commit('orders', 'lab', '1.3.0'),
        target,
      );

      expect(await verificationOf('orders', 'lab', '1.3.0')).toMatchObject({
        environment: 'pre-production',
        deployed: false,
      });
    });

    it("gives its tasks neither production's secrets nor its files without an approval", async () => {
      const path = overlayPath('orders', 'prod');
      const steps = [
        { uses: 'git-clone', with: { url: company.github.cloneUrl } },
        {
          uses: 'file-write',
          with: { path, content: '# ${{ secrets.prod_token }}' },
        },
        { uses: 'git-commit', with: { message: 'Verify' } },
        { uses: 'git-push' },
      ];
      await company.declare('orders', spec => {
        const promotion = {
          strategy: 'external',
          kustomize: { path: 'orders/dev' },
        };
        const verification = { tasks: [{ uses: 'task:write' }] };
        spec.tasks = { write: { steps } };
        spec.stages = [
          { name: 'tasks', targets: [{ name: 'eu' }], promotion, verification },
        ];
      });
      const revision = await commit('orders', 'dev', '1.4.0');
      const before = await company.refs();
      await report('orders', 'tasks', revision);

      const stage = await until(async () => {
        const [found] = (await admin().getBoard('orders')).stages;
        return found.run && found.run.state !== 'Progressing' && found;
      });
      const { tasks } = await admin().getRun(stage.run!.id);
      expect(tasks[0].message).toContain('This task is read-only');
      expect(stage.environment?.name).toBe('production');
      expect(await company.refs()).toBe(before);
    });

    it('notifies the contacts when it replaces a stage with mandatory requirements', async () => {
      // Without its file, the stage no longer belongs to production.
      await company.declare('payments', spec => {
        delete spec.promotion;
        spec.stages = spec.stages.map(({ name }: Yaml) => ({
          name,
          promotion: { strategy: 'external' },
        }));
      });

      const notification = await notificationWith('prod was made external');
      expect(notification.payload.topic).toBe('changed-outside');
      expect(recipientsOf(notification)).toEqual([
        'group:default/platform',
        'group:default/release',
        'group:default/visitors',
      ]);
      const { items } = await company.backend.serviceClient.listChangeLog({});
      expect(items.find(it => it.kind === 'document')?.message).toContain(
        'prod was made external',
      );
      const timeline = await admin().listTimeline('payments', {});
      expect(
        timeline.items.filter(it => it.kind === 'stage.madeExternal'),
      ).toHaveLength(3);
      expect(
        company.notifications.filter(it =>
          /(dev|staging) was made/.test(it.payload.title),
        ),
      ).toEqual([]);
    });

    it('notifies them too if it has another name than the stage that it replaces', async () => {
      await company.declare('payments', spec => {
        spec.stages = [
          { name: 'main', promotion: { kustomize: { path: 'payments/prod' } } },
        ];
      });
      await declare('payments', 'live', 'prod', { targets: undefined });

      expect(
        recipientsOf(await notificationWith('live was made external')),
      ).toContain('group:default/release');
    });

    it('keeps its history when it is renamed, and notifies only of a release against a freeze', async () => {
      await declare('payments', 'live', 'prod');
      for (const tag of ['1.1.0', '1.2.0']) {
        await report('payments', 'live', await commit('payments', 'prod', tag));
        await verificationOf('payments', 'live', tag);
      }

      await declare('payments', 'frozen', 'prod');
      expect(await verificationOf('payments', 'frozen', '1.1.0')).toMatchObject(
        {
          deployed: true,
        },
      );
      await report(
        'payments',
        'frozen',
        await commit('payments', 'prod', '1.3.0'),
      );

      const notification = await notificationWith('Another tool deployed');
      expect(notification.payload).toMatchObject({
        topic: 'changed-outside',
        title:
          'payments: Another tool deployed 1.3.0 to frozen, although it was blocked.',
        description: expect.stringContaining('Audit'),
      });
      expect(recipientsOf(notification)).toEqual([
        'component:default/payments',
        'group:default/visitors',
      ]);
      const { items } = await admin().listTimeline('payments', {
        stage: 'frozen',
      });
      expect(items.filter(it => it.kind === 'stage.released')).toHaveLength(3);
      expect(items.filter(it => it.kind === 'stage.madeExternal')).toHaveLength(
        1,
      );
    });
  },
);
