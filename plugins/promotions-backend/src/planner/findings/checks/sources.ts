import {
  isApplyFailure,
  listApplyFailures,
  listFailures,
  MIN_ALERT_DELAY_MS,
  toMillis,
  Check,
  currentIds,
  Draft,
  draft,
  StageFacts,
  findReadError,
} from '@promotions/backstage-plugin-promotions-common/internal';

/** Reports each shared system that cannot be read, once. */
export const checkOutages: Check = (facts, now) => {
  const all: Array<Draft['cause'] & { since?: string }> = [
    ...facts.health.map(it => ({
      system: it.diagnosis?.outage,
      since: it.lastTransitionAt,
      message: it.message,
    })),
    ...(facts.desired ?? []).map(it => ({ ...it.outage, message: it.error })),
    ...directNotes(facts).map(it => ({ ...it, system: it.outage })),
  ];
  return all
    .filter(it => it.system && it === all.find(o => o.system === it.system))
    .map(({ system, since, message, origin }) =>
      draft('outage', {
        since,
        cause: { system, message, origin },
        ...afterDelay(since, now),
      }),
    );
};

/** Reports manifests that the deployment tool cannot apply, or Promotions cannot read. */
export const checkManifests: Check = facts => {
  const { desired, current, promotion } = facts;
  if (current.length === 0 || promotion) {
    return [];
  }
  const { condition, message: error } = listApplyFailures(facts).at(0) ?? {};
  const fields = { freight: currentIds(facts), cause: { message: error } };
  if (condition?.diagnosis?.sourceError) {
    return [draft('sourceUnreadable', fields)];
  }
  if (listFailures(facts).some(isApplyFailure)) {
    return [draft('notApplied', fields)];
  }
  // The stage still works, and the next promotion may create the file.
  const message = findReadError({ desired });
  return message
    ? [
        draft('sourceUnreadable', {
          cause: { message },
          tone: 'neutral',
          needs: 'nobody',
        }),
      ]
    : [];
};

/** Reports origins from which no version arrives, in the stages that take them first. */
export const checkOrigins: Check = (facts, now) =>
  directNotes(facts)
    .filter(({ failed, waiting }) => failed || waiting)
    .map(({ origin, message, failed, since, outage: system }) =>
      draft(failed ? 'originFailing' : 'originWaiting', {
        since,
        cause: system ? { origin, system } : { origin, message },
        ...(failed && !system ? afterDelay(since, now) : { needs: 'nobody' }),
      }),
    );

/**
 * Reports a subscription that leaves out the stages' tags. The stages that take the
 * origin first notify it. Later ones only show it, so that they do not look up to date.
 */
export const checkExcludedTags: Check = ({
  excludedTags = [],
  name,
  requests,
}) =>
  requests.flatMap(({ origin, sources }) => {
    const excluded = excludedTags.find(it => it.origin === origin);
    if (!excluded) {
      return [];
    }
    // The caller may not be allowed to see the tag of another stage.
    const tag = excluded.stages.find(it => it.name === name)?.tag;
    const message = `The image subscription leaves out ${
      tag
        ? `tags such as ${tag}, which ${name} runs`
        : 'the tags that the stages run'
    }`;
    return draft('tagsExcluded', {
      cause: { origin, message },
      ...(!sources.direct && { needs: 'nobody' }),
    });
  });

/** A failure that ends in time needs nobody. */
function afterDelay(since: string | undefined, now: number): Partial<Draft> {
  const dueAt = since === undefined ? 0 : toMillis(since) + MIN_ALERT_DELAY_MS;
  return dueAt <= now ? { dueAt } : { dueAt, needs: 'nobody' };
}

function directNotes({ originNotes, requests }: StageFacts) {
  return originNotes.filter(({ origin }) =>
    requests.some(it => it.origin === origin && it.sources.direct),
  );
}
