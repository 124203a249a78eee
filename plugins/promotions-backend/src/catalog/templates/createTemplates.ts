import { HumanDuration } from '@backstage/types';
import { assignmentsOf } from '@promotions/backstage-plugin-promotions-common/internal';
import { PipelineGenerator } from '@promotions/backstage-plugin-promotions-node/internal';
import { GeneratedStore } from '../../database/generated/GeneratedStore';
import { GeneratedPipelines } from '../generated/GeneratedPipelines';
import { PipelineIdentities } from '../identity/PipelineIdentities';
import { SharedJobs } from '../../queue/SharedJobs';
import { Database } from '../../database/database';
import { TemplateStore } from '../../database/templates/TemplateStore';
import { TemplateUses } from '../../database/templates/TemplateUses';
import { readTemplates } from './config';
import { Planner, PlannerOptions } from './Planner';
import {
  TemplatedPipelines,
  TemplatedPipelinesOptions,
} from './TemplatedPipelines';
import { TemplateLibrary } from './TemplateLibrary';

const JOB = 'roll-out-templates';

/** Creates and connects the services for pipelines from templates and annotations. */
export function createTemplates(
  options: PlannerOptions &
    Pick<TemplatedPipelinesOptions, 'logger' | 'now' | 'saved' | 'dueAt'> & {
      database: Database;
      generator?: PipelineGenerator;
      /** Starts the rollout job as soon as a template changes. */
      jobs?: SharedJobs;
    },
) {
  const { database, config, registry, now } = options;
  const configured = readTemplates(config, registry);
  const library = new TemplateLibrary({
    store: new TemplateStore(database),
    configured,
    registry,
    now,
    changed: async () => options.jobs?.announceWork(JOB),
  });
  const parts = {
    library,
    planner: new Planner(options),
    uses: new TemplateUses(database),
    identities: new PipelineIdentities(options),
  };
  const pipelines = new TemplatedPipelines({ ...options, ...parts });
  return {
    ...parts,
    configured,
    pipelines,
    generated: new GeneratedPipelines({
      ...options,
      identities: parts.identities,
      store: new GeneratedStore(database),
      listAssignments: async () => assignmentsOf(await library.all()),
    }),
    /** Runs as a separate job, so that a wave does not delay document syncs. */
    async schedule(jobs: SharedJobs, frequency: HumanDuration) {
      await jobs.schedule({
        id: JOB,
        frequency,
        timeout: { minutes: 30 },
        fn: signal => pipelines.syncAll(signal),
      });
      if ((await library.all()).some(({ isFinished }) => !isFinished)) {
        await jobs.trigger(JOB);
      }
    },
  };
}

export type Templates = ReturnType<typeof createTemplates>;
