import { NotAllowedError } from '@backstage/errors';
import {
  freightRejectPermission,
  Rejection,
} from '@promotions/backstage-plugin-promotions-common';
import { Caller } from './Caller';
import { VisiblePipeline } from './visibility';

/**
 * A pipeline-wide rejection blocks freight in every stage, so creating or
 * lifting one requires the permission in all stages, including hidden ones.
 */
export async function assertMayReject(
  caller: Caller,
  pipeline: VisiblePipeline,
  stage: string | undefined,
): Promise<void> {
  const { summary, allStages } = pipeline;
  if (stage !== undefined) {
    await caller.assertInStage(
      freightRejectPermission,
      summary,
      pipeline.stage(stage),
    );
    return;
  }
  if (allStages.length === 0) {
    throw new NotAllowedError('The pipeline has no stages yet.');
  }
  const allowed = await Promise.all(
    allStages.map(each =>
      caller.mayInStage(freightRejectPermission, summary, each),
    ),
  );
  if (!allowed.every(Boolean)) {
    throw caller.denial(
      freightRejectPermission,
      ' in every stage, for a pipeline-wide rejection.',
    );
  }
}

/**
 * The caller also needs the permission in the environments that the rejection
 * was made for, even if the document has since renamed or dropped their stages.
 */
export async function assertMayLift(
  caller: Caller,
  pipeline: VisiblePipeline,
  stage: string | undefined,
  rejection: Rejection | undefined,
): Promise<void> {
  const { summary, allStages, view } = pipeline;
  const isRemoved =
    rejection?.stage !== undefined &&
    view.sees(rejection.stage) &&
    !allStages.some(({ name }) => name === stage);
  await assertMayReject(caller, pipeline, isRemoved ? undefined : stage);
  for (const environment of rejection?.environments ?? []) {
    const inEnvironment = allStages.filter(
      each => each.environment === environment,
    );
    const successor =
      inEnvironment.find(({ name }) => name === stage) ?? inEnvironment[0];
    await caller.assertInStage(
      freightRejectPermission,
      summary,
      successor ?? { name: stage ?? environment, labels: {}, environment },
    );
  }
}
