import { NotAllowedError } from '@backstage/errors';
import {
  freightRejectPermission,
  Rejection,
} from '@promotions/backstage-plugin-promotions-common';
import { Caller } from './Caller';
import { VisiblePipeline } from './visibility';

/**
 * A rejection for the whole pipeline keeps freight out of every stage, so
 * whoever makes or lifts one must be allowed to in each of them, also in those
 * that they may not see.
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
  const may = await Promise.all(
    allStages.map(each =>
      caller.mayInStage(freightRejectPermission, summary, each),
    ),
  );
  if (!may.every(Boolean)) {
    throw new NotAllowedError(
      `You may not do this for the whole pipeline: you need the permission ${freightRejectPermission.name} in each of its stages.`,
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
    const there = allStages.filter(each => each.environment === environment);
    const successor = there.find(({ name }) => name === stage) ?? there[0];
    await caller.assertInStage(
      freightRejectPermission,
      summary,
      successor ?? { name: stage ?? environment, labels: {}, environment },
    );
  }
}
