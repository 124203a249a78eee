import { Stage } from '@promotions/backstage-plugin-promotions-common';
import {
  conditionAt,
  describeUnreached,
  listHealthFailures,
  listUnreachedTargets,
  MemberDoubt,
  PipelineSnapshot,
  readServing,
  sentence,
  targetHealth,
  withCause,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { stageFacts } from '../findings/collectFacts';

/**
 * Finds why later waves cannot rely on the freight that a member has released. They need
 * it on every target that is not idle, with evidence, and healthy now.
 */
export function findDoubt(
  snapshot: PipelineSnapshot,
  stage: Stage,
  freight: string[],
  now: Date,
): MemberDoubt | undefined {
  const { name } = stage;
  const facts = stageFacts(snapshot, stage);
  const serving = readServing(facts);
  const isCurrent = freight.every(id =>
    facts.current.some(it => it.freight === id),
  );
  if (
    !isCurrent ||
    facts.desired?.some(it =>
      it.change?.replaced.some(id => freight.includes(id)),
    )
  ) {
    return {
      kind: 'replaced',
      message: `${name} has been given another version since.`,
    };
  }
  const failure = listHealthFailures(facts).find(it => it.unhealthySince);
  if (failure) {
    return {
      kind: 'unhealthy',
      message: withCause(`${name} is unhealthy`, failure.message),
    };
  }
  const pending = (message: string) => ({ kind: 'pending' as const, message });
  if (facts.promotion) {
    return pending(`Another promotion to ${name} is running.`);
  }
  const check = facts.health
    .map(it => conditionAt(it, now.getTime()))
    .find(it => targetHealth(it) !== 'healthy');
  if (check) {
    return pending(
      withCause(`${name} is not known to be healthy`, check.message),
    );
  }
  const unreached = listUnreachedTargets({
    ...serving,
    facts: serving.facts.filter(it => !it.isIdle),
  });
  if (unreached.length > 0) {
    return pending(sentence(describeUnreached(unreached)));
  }
  if (serving.agreement !== 'settled' && serving.agreement !== 'idle') {
    return pending(`The workloads of ${name} have not settled on the version.`);
  }
  const { missingEvidence: missing } = facts;
  return (
    missing && {
      kind: missing.isStarting ? 'pending' : 'unproven',
      message: withCause(
        'Nothing shows that the version runs',
        missing.message,
      ),
    }
  );
}
