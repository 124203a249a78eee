import { listFailures } from '../execution/releases';
import {
  entityName,
  formatList,
  instantName,
  personName,
  sentence,
  withCause,
} from '../lib/sentences';
import { ACTIONS, fillIn, FINDINGS, KnownFinding } from '../model';
import { promotionPhrase } from '../versions/rollbackPromotion';
import { adviceFor } from './advice';
import { findFailureOf } from './assessment/describe';
import { describeLastChange } from './changes/listChanges';
import { Draft } from './Draft';
import { describePermission } from './dryRun';
import { linksOf } from './links';
import { nameInStage } from './namesInStage';
import { StageFacts } from './stageFacts';

/** Adds the texts and the actions. */
export function completeFinding(
  finding: Draft,
  facts: StageFacts,
  all: Draft[] = [],
): KnownFinding {
  const { requirement, gate, dueAt, occurrence, ...fields } = finding;
  const { kind, freight, cause } = fields;
  const { label, sentence: template } = FINDINGS[kind];
  const { name: stage, overrideContacts = [] } = facts;
  const nameOf = (ids: string[]) => nameInStage(facts, facts.freight, ids);
  const { origin, system } = cause;
  const request = facts.queue.find(({ id }) => id === fields.promotionId);
  const title = fillIn(template, {
    stage,
    freight: nameOf(freight),
    origin,
    system,
    request: promotionPhrase(request, nameOf(freight), stage),
  });
  return {
    ...fields,
    label,
    title: sentence(title),
    summary: withCause(
      cause.by ? `${title} by ${personName(cause.by)}` : title,
      cause.message,
    ),
    ...findLastChange(finding, facts),
    links: linksOf(finding, facts),
    actions: adviceFor(finding, facts, all).map(({ values, ...action }) => ({
      ...action,
      text:
        fillIn(ACTIONS[action.kind], {
          stage,
          freight: nameOf(action.freight),
          url: action.url ?? 'its pull request',

          noWayBack: facts.noWayBack?.message,
          requirement: requirement?.id ?? gate,
          until: requirement?.until && instantName(requirement.until),
          who:
            formatList(overrideContacts.map(entityName), 'or') ||
            'a user with the permission promotions.gate.override',
          ...values,
        }) + describePermission(action, facts),
    })),
  };
}

function findLastChange(finding: Draft, facts: StageFacts) {
  const failures =
    FINDINGS[finding.kind].failure && !finding.detailOf
      ? listFailures(facts)
      : [];
  const failure = findFailureOf(finding, failures);
  const lastChange = failure && describeLastChange(facts, failures, failure);
  return lastChange ? { lastChange } : undefined;
}
