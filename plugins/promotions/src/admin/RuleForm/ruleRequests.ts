import {
  Environment,
  EnvironmentRequest,
  formatDuration,
  Freeze,
  Gate,
  GateDocument,
  Policy,
  PolicyRequest,
  TimeWindow,
} from '@promotions/backstage-plugin-promotions-common';
import { FreezeDraft } from '../FreezesPage/createFreeze';

/* Converts stored rules to requests that would store them unchanged. */

export type Rule = Policy | Environment | Freeze;

export type PolicyDraft = Omit<
  PolicyRequest,
  'gates' | 'rollbackGracePeriod'
> & { gates?: GateDocument[]; rollbackGracePeriod?: string };

export function toPolicyRequest(policy: Policy): PolicyDraft {
  const { gates, rollbackGracePeriod, entities, ...fields } = editable(policy);
  return {
    ...fields,
    entities: entities as PolicyRequest['entities'],
    rollbackGracePeriod: optionalDuration(rollbackGracePeriod),
    gates: gates.map(gate => ({
      name: gate.name,
      ...(gate.appliesTo && { appliesTo: gate.appliesTo }),
      [gate.kind]: specOf(gate),
    })),
  };
}

export function toEnvironmentRequest(
  environment: Environment,
): EnvironmentRequest {
  const { formerNames: _formerNames, ...fields } = editable(environment);
  return fields;
}

export function toFreezeDraft(freeze: Freeze): FreezeDraft {
  const { name, title = name, entities, windows, ...fields } = editable(freeze);
  return {
    ...fields,
    title,
    entities: entities as FreezeDraft['entities'],
    windows: toWindows(windows) ?? [],
  };
}

/** Identifies the stored version of a rule. */
export function lastChange(rule: Rule): string | undefined {
  return rule.updatedAt ?? rule.createdAt;
}

/**
 * Removes the read-only fields instead of picking the editable ones, so that
 * fields which this frontend does not know are retained.
 */
function editable<T extends Rule>(rule: T) {
  const {
    id: _id,
    source: _source,
    warnings: _warnings,
    createdBy: _createdBy,
    createdAt: _createdAt,
    updatedBy: _updatedBy,
    updatedAt: _updatedAt,
    ...fields
  } = rule;
  return { ...fields, expectedUpdatedAt: lastChange(rule) };
}

/** Returns the value of a gate's kind in a pipeline document. */
function specOf(gate: Gate): unknown {
  const { kind: _kind, name: _name, appliesTo: _appliesTo, ...fields } = gate;
  switch (gate.kind) {
    case 'approval':
      return {
        ...fields,
        from: gate.from.length > 0 ? gate.from : undefined,
        expiresAfter: optionalDuration(gate.expiresAfter),
      };
    case 'check':
      return {
        ...fields,
        config: undefined,
        with: gate.config,
        ttl: formatDuration(gate.ttl),
        timeout: formatDuration(gate.timeout),
        giveUpAfter: formatDuration(gate.giveUpAfter),
      };
    case 'condition':
      return { ...fields, for: optionalDuration(gate.for || undefined) };
    case 'expression':
      return gate.expression;
    case 'lock':
      return gate.lock;
    case 'verifiedIn':
      return { ...fields, soak: optionalDuration(gate.soak || undefined) };
    case 'wait':
      return formatDuration(gate.duration);
    case 'window':
      return {
        ...fields,
        allow: toWindows(gate.allow),
        deny: toWindows(gate.deny),
      };
    default:
      // A document enables a gate that has no fields with `true`.
      return Object.keys(fields).length > 0 ? fields : true;
  }
}

function toWindows(windows: TimeWindow[]) {
  return windows.length === 0
    ? undefined
    : windows.map(window =>
        'schedule' in window
          ? { ...window, duration: formatDuration(window.duration) }
          : window,
      );
}

function optionalDuration(ms: number | undefined): string | undefined {
  return ms === undefined ? undefined : formatDuration(ms);
}
