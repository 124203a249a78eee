import {
  Controller,
  controllerCheckType,
} from '@promotions/backstage-plugin-promotions-common/internal';
import {
  ConditionReport,
  HealthCheck,
  SourceContext,
  StepContext,
} from '@promotions/backstage-plugin-promotions-node';
import { createHash } from 'node:crypto';
import { KubeObject } from '../cluster';
import {
  annotationOf,
  assertOwnedByStage,
  ObjectLocation,
} from '../watch/objects';

/** A check of the step's object that verification waits for. */
export function blockingCheck(
  uses: Controller,
  object: KubeObject,
  { target, stage }: Pick<StepContext<unknown>, 'target' | 'stage'>,
  config: HealthCheck['with'] & ObjectLocation & { kind?: string },
): HealthCheck {
  const annotated = annotationOf(object, 'target');
  return {
    type: controllerCheckType(uses, config),
    uses,
    with: config,
    target: (target ?? stage.targets.find(item => item.name === annotated))
      ?.name,
    blocking: true,
  };
}

/**
 * Adapts a condition's report to a step's check. An object that was renamed or
 * moved is no evidence against the version, and a rollback could not reach it.
 */
export function checkReport(report: ConditionReport): ConditionReport {
  return isGone(report) ? { ...report, status: 'Unknown' } : report;
}

export function isGone({ reason }: ConditionReport): boolean {
  return reason === 'NotFound' || reason === 'Deleting';
}

/**
 * Checks who owns the object of a health check that was moved to it, as after an edit of the
 * document. A step checks the owner of the objects that it changes, but has not seen this one.
 *
 * @throws TerminalError if the object belongs to another stage
 */
export async function assertMovedCheckOwned(
  context: SourceContext<ObjectLocation & { promoted?: { isMoved?: boolean } }>,
  kindName: string,
  get: () => Promise<KubeObject | undefined>,
): Promise<void> {
  const { config, pipeline, stage } = context;
  if (config.promoted?.isMoved && stage) {
    const object = await get();
    if (object) {
      assertOwnedByStage(kindName, object, { pipeline, stage });
    }
  }
}

export function digest(text: string): string {
  return createHash('sha256').update(text).digest('hex');
}
