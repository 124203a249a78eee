import { ConfigReader } from '@backstage/config';
import { AuthorizeResult } from '@backstage/plugin-permission-common';
import {
  RESOURCE_TYPE_PROMOTIONS_STAGE,
  Stage,
} from '@promotions/backstage-plugin-promotions-common';
import { ALLOW, BEN, createTestApi } from '@promotions/testkit/api';
import { describeAnyDatabase } from '@promotions/testkit/databases';
import { RITA, stageAfter } from '@promotions/testkit/engine';
import { goodDocument, pipeline } from '@promotions/testkit/fixtures';
import { readConfig } from '../../service/config';
import {
  dev,
  editedPipeline,
  ENVIRONMENTS,
} from './__testUtils__/editedPipeline';

const prod = stageAfter('prod', ['dev']);
const live = { ...prod, name: 'live' };
/** Has the name of the rejected stage, and deploys somewhere harmless. */
const decoy = { ...prod, targets: [{ name: 'sandbox', labels: {} }] };

describeAnyDatabase('a rejection for a stage', databases => {
  async function rejected(environments: object[] = ENVIRONMENTS) {
    const world = await editedPipeline(databases, { environments }, [
      dev,
      prod,
    ]);
    const { setup, team } = world;
    await team.release('1.0.0', 'dev');
    const freight = await team.freight('1.0.0');
    const rejection = { freight, stage: 'prod', reason: 'It leaks.' };
    await setup.engine.rejectFreight(setup.id, rejection, RITA);
    const status = async (version: string, stage: string) =>
      (await world.requirement(version, stage, 'rejected'))?.status;
    return { ...world, status };
  }

  it.each<[string, Stage[], object[]]>([
    ['renames the stage', [dev, live], ENVIRONMENTS],
    ['renames it and leaves a decoy', [dev, decoy, live], ENVIRONMENTS],
    ['renames it, without environments', [dev, live], []],
  ])('applies if the editor %s', async (_, stages, environments) => {
    const { edit, status } = await rejected(environments);
    await edit(...stages);
    expect(await status('1.0.0', 'live')).toBe('Unmet');
    expect(await status('1.0.0', 'dev')).toBe('Met');
  });

  it('applies to the same artifact in another spelling', async () => {
    const { status } = await rejected();
    expect(await status('v1.0.0', 'prod')).toBe('Unmet');
    expect(await status('1.0.1', 'prod')).toBe('Met');
  });

  it.each<[string, Stage[], string | undefined]>([
    ['through a decoy', [dev, decoy], 'prod'],
    ['while its stage is gone', [dev], 'prod'],
    ['for the whole pipeline, while production is gone', [dev], undefined],
  ])(
    'is withdrawn only with permission in its environment: %s',
    async (_, stages, stage) => {
      const api = await createTestApi(await databases.create(), {
        pipeline: pipeline({ stages: [dev, prod] }),
      });
      const promotions = { environments: ENVIRONMENTS };
      api.state.configured.environments = [
        ...(readConfig(new ConfigReader({ promotions })).environments ?? []),
      ];
      api.state.policy = ({ name }, user) =>
        user === BEN && name === 'promotions.freight.reject'
          ? {
              result: AuthorizeResult.CONDITIONAL,
              pluginId: 'promotions',
              resourceType: RESOURCE_TYPE_PROMOTIONS_STAGE,
              conditions: {
                not: {
                  resourceType: RESOURCE_TYPE_PROMOTIONS_STAGE,
                  rule: 'IN_ENVIRONMENT',
                  params: { names: ['production'] },
                },
              },
            }
          : ALLOW;
      const artifacts = [
        { kind: 'generic', name: 'app', version: '1' },
      ] as const;
      const { freight } = await api.engine.createFreight(
        api.id,
        { artifacts: [...artifacts] },
        RITA,
      );
      const rejection = { freight: freight.id, stage };
      await api.engine.rejectFreight(
        api.id,
        { ...rejection, reason: 'Bad.' },
        RITA,
      );
      await api.store.savePipelineDocument(
        goodDocument({ pipeline: pipeline({ stages }) }),
        api.state.now,
      );
      const lift = (user?: string) =>
        api
          .call('delete', `/pipelines/${api.id}/rejections`, user)
          .query(rejection);
      expect((await lift(BEN)).status).toBe(403);
      expect((await lift()).status).toBe(204);
    },
  );
});
