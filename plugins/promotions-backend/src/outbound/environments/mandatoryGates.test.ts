import { describeAnyDatabase } from '@promotions/testkit/databases';
import { CLUSTER, stageAfter } from '@promotions/testkit/engine';
import {
  dev,
  editedPipeline,
  ENVIRONMENTS,
  staging,
} from './__testUtils__/editedPipeline';

const direct = stageAfter('prod', []);

describeAnyDatabase('a mandatory gate', databases => {
  const start = (gate: object) =>
    editedPipeline(databases, {
      environments: ENVIRONMENTS,
      policies: [
        {
          name: 'release',
          environments: ['production'],
          gates: [{ name: 'gate', ...gate }],
        },
      ],
    });

  describe('verifiedIn', () => {
    const route = { verifiedIn: { environment: 'staging', soak: '1h' } };

    it('is met once the environment has verified and soaked the version', async () => {
      const { team, edit, requirement } = await start(route);
      await edit(dev, staging, direct);
      const status = async () =>
        (await requirement('1.0.0', 'prod', 'verifiedIn'))?.status;
      await team.release('1.0.0', 'dev');
      expect(await status()).toBe('Unmet');
      await team.release('1.0.0', 'staging');
      expect(await status()).toBe('Waiting');
      await team.wait(3_600);
      expect(await status()).toBe('Met');
    });

    it('is not met by a stage that only claims the environment', async () => {
      const { team, edit, requirement } = await start(route);
      await edit({ ...dev, environment: 'staging' }, direct);
      await team.release('1.0.0', 'dev');
      await team.wait(3_600);
      expect(await requirement('1.0.0', 'prod', 'verifiedIn')).toMatchObject({
        status: 'Unmet',
        message: expect.stringContaining('not deployed to a location'),
      });
    });

    it('is not met by a stage that joins the environment afterwards', async () => {
      const { team, edit, requirement } = await start(route);
      await team.release('1.0.0', 'dev');
      await edit({ ...dev, targets: staging.targets }, direct);
      await team.wait(3_600);
      expect(await requirement('1.0.0', 'prod', 'verifiedIn')).toMatchObject({
        status: 'Unmet',
      });
    });

    it('is not waived for a stage that verified the version before it joined production', async () => {
      const { team, edit, requirement } = await start(route);
      await team.release('1.0.0', 'dev');
      await edit({ ...dev, targets: direct.targets });
      expect(await requirement('1.0.0', 'dev', 'verifiedIn')).toMatchObject({
        status: 'Unmet',
      });
    });

    it('does not block a rollback', async () => {
      const { team, requirement } = await start(route);
      for (const version of ['1.0.0', '1.1.0']) {
        await team.release(version, 'dev', 'staging');
        await team.request(version, 'prod', {
          override: ['release/gate'],
          reason: 'Outage.',
        });
        await team.arrive(version, 'prod');
      }
      expect(await requirement('1.0.0', 'prod', 'verifiedIn')).toMatchObject({
        status: 'Met',
      });
    });
  });

  it.each([
    ['takes it directly', [dev, staging, direct]],
    ['takes it from dev', [dev, staging, stageAfter('prod', ['dev'])]],
    ['drops the stage', [dev, direct]],
    ['puts it after prod', [dev, direct, stageAfter('staging', ['prod'])]],
  ])('noUpstreamFailure sees a failure if the editor %s', async (_, stages) => {
    const { setup, team, edit, requirement } = await start({
      noUpstreamFailure: true,
    });
    await team.release('1.0.0', 'dev');
    await team.request('1.0.0', 'staging');
    await setup.finish('staging');
    await team.report('1.0.0', 'staging', 'Failed');
    await edit(...stages);
    expect(
      await requirement('1.0.0', 'prod', 'noUpstreamFailure'),
    ).toMatchObject({ status: 'Unmet', who: ['staging'] });
  });

  it('wait counts from staging if the editor takes the version directly', async () => {
    const { team, edit, requirement } = await start({ wait: '1h' });
    await team.release('1.0.0', 'dev');
    await team.wait(7_200);
    await team.release('1.0.0', 'staging');
    await edit(dev, staging, direct);
    expect((await requirement('1.0.0', 'prod', 'wait'))?.status).toBe(
      'Waiting',
    );
  });

  it('expression is not met by an empty list of upstream stages', async () => {
    const { edit, requirement } = await start({
      expression: 'upstream.all(name, upstream[name].verified)',
    });
    await edit(direct);
    expect(await requirement('1.0.0', 'prod', 'expression')).toMatchObject({
      status: 'Unmet',
      message: expect.stringContaining('needs an upstream stage'),
    });
  });

  it.each([
    ['Met', staging],
    ['Unmet', { ...staging, targets: [{ name: 'sandbox', labels: {} }] }],
  ])(
    'condition is %s depending on where its stage deploys',
    async (status, stage) => {
      const { setup, team, edit, requirement } = await start({
        condition: {
          stage: 'staging',
          environment: 'staging',
          type: 'Healthy',
          equals: 'True',
        },
      });
      await edit(dev, { ...stage, environment: 'staging' }, direct);
      await team.release('1.0.0', 'dev');
      await team.request('1.0.0', 'staging');
      await setup.finish('staging');
      await setup.reports.accept(
        {
          id: 'deployed',
          at: setup.access.now().toISOString(),
          pipeline: setup.id,
          stage: 'staging',
          target: stage.targets[0].name,
          revision: '1.0.0',
          phase: 'Succeeded',
        },
        CLUSTER,
      );
      await team.health('staging', 'True');
      expect((await requirement('1.0.0', 'prod', 'condition'))?.status).toBe(
        status,
      );
    },
  );
});
