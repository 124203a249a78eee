import { ConfigReader } from '@backstage/config';
import { Stage } from '@promotions/backstage-plugin-promotions-common';
import { TestDatabases } from '@promotions/testkit/databases';
import { createTestEngine, stageAfter } from '@promotions/testkit/engine';
import { goodDocument, pipeline } from '@promotions/testkit/fixtures';
import { readConfig } from '../../../service/config';
import { releaseActions } from '../../../engine/__testUtils__/releaseActions';

export const dev = stageAfter('dev', []);
export const staging = stageAfter('staging', ['dev']);
const prod = stageAfter('prod', ['staging']);

/** Staging and production each own the target of the stage with that name. */
export const ENVIRONMENTS = [
  { name: 'staging', owns: { targets: ['staging'] } },
  { name: 'production', owns: { targets: ['prod'] } },
];

/** The real engine with environments and policies, and a document to edit. */
export async function editedPipeline(
  databases: TestDatabases,
  promotions: object,
  stages: Stage[] = [dev, staging, prod],
) {
  const config = readConfig(new ConfigReader({ promotions } as never));
  const setup = await createTestEngine(databases, {
    pipeline: pipeline({ stages }),
    policies: [...config.policies],
    environments: () => config.environments ?? [],
  });
  const team = releaseActions(setup);
  return {
    setup,
    team,
    edit: (...edited: Stage[]) =>
      setup.store.savePipelineDocument(
        goodDocument({ pipeline: pipeline({ stages: edited }) }),
        setup.access.now(),
      ),
    /** The requirement of that kind, for a dry run. */
    async requirement(version: string, stage: string, kind: string) {
      const { decision } = await team.request(version, stage, { dryRun: true });
      return decision.requirements.find(each => each.kind === kind);
    },
  };
}
