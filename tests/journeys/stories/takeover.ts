import { Journey, verified, waitsForMerge } from '../lib/Journey';
import { StageName, STAGES } from '../lib/manifests';
import { World } from '../lib/World';

/** Follows `docs/guides/external-stages.md`, from watching all stages to owning production. */
export async function playTakeover(journey: Journey, world: World) {
  const { client, pipelineId, git, service } = world;
  const deploy = async (newTag: string, ...stages: StageName[]) => {
    for (const stage of stages) {
      await git.editImage(stage, { newTag, digest: undefined });
      await world.target.sync(stage);
    }
  };
  const deployments = async () => {
    const { items } = await client.listDeployments({ pipelineId });
    return items
      .reverse()
      .map(it => `${it.stage} ${it.version} ${it.failure ?? it.kind}`);
  };

  await journey.step(
    'The team declares its pipeline',
    () => world.publish('1.0.0'),
    Object.fromEntries(STAGES.map(stage => [stage, verified('1.0.0')])),
  );
  expect(await deployments()).toEqual([]);

  await journey.step(
    'The bot deploys 1.1.0 to dev, and a person takes it straight to prod',
    async () => {
      await world.publish('1.1.0');
      await deploy('1.1.0', 'dev', 'prod');
    },
    { dev: verified('1.1.0'), prod: verified('1.1.0') },
  );
  const log = await client.listChangeLog({ environment: 'production' });
  expect(log.items[0]).toMatchObject({
    external: true,
    versions: ['1.1.0'],
    unmet: [{ kind: 'approval' }],
    release: { state: 'Succeeded' },
  });
  await expect(world.cli('promote', 'staging', '1.1.0')).rejects.toThrow(
    /Another tool deploys staging/,
  );

  await journey.step(
    'The bot deploys 1.2.0 before the origin has found it',
    async () => {
      await service.build('1.2.0', ['Prepare 1.2.0']);
      await deploy('1.2.0', 'dev');
      await world.discover('1.2.0');
    },
    { dev: verified('1.2.0') },
  );
  await journey.step('The team pins 1.1.0', () => deploy('1.1.0', 'dev'), {
    dev: verified('1.1.0'),
  });
  const { status } = await client.getFreight(pipelineId, '1.2.0');
  expect(status.rolledBackFrom?.dev).toMatchObject({ kind: 'git' });

  await journey.step(
    'The team takes prod over while the bot deploys the fix',
    async () => {
      await world.setStrategy('prod', 'pull-request');
      await world.publish('1.3.0');
      await deploy('1.3.0', 'dev', 'staging');
    },
    { dev: verified('1.3.0'), staging: verified('1.3.0') },
  );
  await journey.release('1.3.0');
  await journey.step(
    'The developer requests a rollback',
    () => world.cli('rollback', 'prod', '--request'),
    { notified: [/^approver approval-wanted: .*1.1.0/] },
  );
  await journey.step('The approver approves it', () => world.approve(), {
    prod: { runs: '1.3.0', label: 'Waiting for merge' },
    notified: waitsForMerge('1.1.0'),
  });
  await journey.step('A reviewer merges it', () => git.merge(), {
    prod: verified('1.1.0'),
    notified: [
      /^owner rolled-back: .*1.1.0/,
      /^developer promotion-ended: .*1.1.0/,
    ],
  });

  await journey.step(
    'The team hands prod back, and the bot deploys 1.4.0',
    async () => {
      await world.setStrategy('prod', 'external');
      await world.pollGit();
      await world.publish('1.4.0');
      await deploy('1.4.0', 'prod');
    },
    {
      prod: verified('1.4.0'),
      // A policy's approval is no longer enforced.
      notified: [
        /^owner changed-outside: .*prod was made external/,
        /^developer changed-outside: .*prod was made external/,
      ],
    },
  );
  expect((await deployments()).sort()).toEqual([
    'dev 1.1.0 change',
    'dev 1.1.0 rollback',
    'dev 1.2.0 rolledBack',
    'dev 1.3.0 change',
    'prod 1.1.0 change',
    'prod 1.1.0 rollback',
    'prod 1.3.0 rolledBack',
    'prod 1.4.0 change',
    'staging 1.3.0 change',
  ]);
}
