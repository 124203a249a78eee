import {
  formatList,
  withCause,
  commitOf,
  Check,
  Draft,
  draft,
  StageFacts,
  hasUnknownVersion,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { TargetState } from '@promotions/backstage-plugin-promotions-common';

/** Reports the failed deployment of a version that has no run, because the pipeline lacks it. */
export const checkUnknownFailure: Check = facts => {
  const failed = listUnknown(facts).find(
    // A health check reports a workload that is unhealthy.
    it => it.phase === 'Failed' && !(it.unhealthySince && facts.health.length),
  );
  return failed
    ? [
        draft('unknownVersionFailed', {
          since: failed.failedSince ?? failed.receivedAt,
          cause: { message: withCause(failed.value!, failed.message) },
        }),
      ]
    : [];
};

/** Describes an external stage that has none of the pipeline's versions. */
export function describeWithoutVersion(facts: StageFacts): Draft {
  const unknown = listUnknown(facts);
  if (unknown.length === 0) {
    const [failing] = facts.health.filter(({ status }) => status !== 'True');
    return draft('notReported', { cause: { message: failing?.message } });
  }
  const values = [...new Set(unknown.flatMap(({ value }) => value ?? []))];
  const commit = commitOf(unknown[0].revision)?.slice(0, 8);
  const { receivedAt: since, diagnosis } = unknown[0];
  if (diagnosis?.noVersion) {
    const message = `It runs ${formatList(values)}. ${diagnosis.noVersion}`;
    return draft('unknownVersion', { since, cause: { message } });
  }
  return draft('unknownVersion', {
    since,
    cause: {
      message:
        values.length > 0
          ? `No other stage can take ${formatList(
              values,
            )} until the origin has found it`
          : `Commit ${commit} names no version. Say where git has it, with \`kustomize\` or \`update\``,
    },
  });
}

function listUnknown({ external, targets }: StageFacts): TargetState[] {
  return targets.flatMap(({ state }) =>
    external && state && hasUnknownVersion(state) ? state : [],
  );
}
