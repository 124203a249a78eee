import { compareInstants } from '../lib/time/instant';
import { FreightWithStatus } from '../model';
import {
  describeObjection,
  objectionsInStatus,
  stops,
} from '../rules/objections';
import { StageFacts } from './stageFacts';

function stoppingObjections({ objections = [] }: StageFacts, id?: string) {
  return objections.filter(
    ({ promotion, objection }) =>
      promotion.id === id && stops(objection, promotion),
  );
}

/** Returns the most serious objection that would stop a promotion. */
export function objectionTo(facts: StageFacts, promotionId?: string) {
  return stoppingObjections(facts, promotionId).at(0)?.objection;
}

/**
 * Returns the objection that arose before a promotion ended. A rollback in the
 * stage itself has its own findings.
 */
export function objectionDuring(facts: StageFacts, promotionId?: string) {
  return stoppingObjections(facts, promotionId).find(
    ({ promotion: { finishedAt = '' }, objection: { stage, at } }) =>
      stage !== facts.name && compareInstants(at!, finishedAt) < 0,
  )?.objection;
}

/** Returns the most serious objection that is recorded against the freight. */
export function objectionIn({ name, freight }: StageFacts, ids: string[]) {
  return freight
    .filter(
      (it): it is FreightWithStatus => ids.includes(it.id) && 'status' in it,
    )
    .flatMap(it =>
      objectionsInStatus({ name }, it).map(objection => ({
        kind: objection.kind,
        message: describeObjection(
          it,
          objection,
          objection.stage === name ? [name] : undefined,
        ),
      })),
    )
    .at(0);
}
