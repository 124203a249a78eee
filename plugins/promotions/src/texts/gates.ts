import { Gate } from '@promotions/backstage-plugin-promotions-common';

interface GateTexts {
  /** The name of the kind in the form of a policy. */
  label: string;
  /** The hint below that name. */
  about: string;
  /** The title of a requirement in a checklist. */
  title: string;
  /** That title while the requirement is not met. */
  unmet: string;
  /** For a gate without fields, what it requires. `GateText` describes the others. */
  description?: string;
}

/** The messages of each kind of gate, in the order of the form's list. */
export const GATE_TEXTS = {
  approval: {
    label: 'Approval',
    about: 'Requires approvals. One rejection blocks the version.',
    title: 'Approval: {{name}}',
    unmet: 'Needs approval: {{name}}',
  },
  verifiedIn: {
    label: 'Verified in environment',
    about: 'Requires that the version was verified in an environment.',
    title: 'Environment verification: {{name}}',
    unmet: 'Not verified in environment: {{name}}',
  },
  wait: {
    label: 'Wait time',
    about: 'Delays a version after it becomes available to the stage.',
    title: 'Wait: {{name}}',
    unmet: 'Waiting: {{name}}',
  },
  window: {
    label: 'Deployment window',
    about: 'Allows promotions only at certain times.',
    title: 'Window: {{name}}',
    unmet: 'Window closed: {{name}}',
  },
  condition: {
    label: 'Condition',
    about:
      'Requires a condition of a stage to have a status. Fill in at least one comparison.',
    title: 'Condition: {{name}}',
    unmet: 'Condition not met: {{name}}',
  },
  noUpstreamFailure: {
    label: 'No upstream failure',
    about: 'Blocks a version that failed in an upstream stage.',
    title: 'No upstream failures',
    unmet: 'Failed upstream',
    description: 'the version has not failed in an upstream stage',
  },
  dependency: {
    label: 'Dependency',
    about:
      'Requires that the last promotion of each related component to a stage succeeded.',
    title: 'Dependency: {{name}}',
    unmet: 'Dependency not met: {{name}}',
  },
  lock: {
    label: 'Lock',
    about: 'Runs one promotion at a time across all stages with this lock.',
    title: 'Lock: {{name}}',
    unmet: 'Locked: {{name}}',
  },
  check: {
    label: 'External check',
    about: 'Queries an external system before the promotion starts.',
    title: 'Check: {{name}}',
    unmet: 'Check not passed: {{name}}',
  },
  expression: {
    label: 'Expression',
    about:
      'Requires a CEL expression to be true, such as "payments" in entity.metadata.tags.',
    title: 'Expression: {{name}}',
    unmet: 'Expression not met: {{name}}',
  },
} as const satisfies Record<Gate['kind'], GateTexts>;

type Texts = typeof GATE_TEXTS;

/** Returns one message of every kind, by kind. */
export function pickGateTexts<K extends keyof Texts[keyof Texts]>(key: K) {
  return Object.fromEntries(
    Object.entries(GATE_TEXTS).map(([kind, texts]) => [kind, texts[key]]),
  ) as { [Kind in keyof Texts]: Texts[Kind][K] };
}

/** The descriptions, each under the key `<kind>Gate`. */
export const gateDescriptions = Object.fromEntries(
  Object.entries<GateTexts>(GATE_TEXTS).flatMap(([kind, { description }]) =>
    description ? [[`${kind}Gate`, description]] : [],
  ),
) as {
  [
    Kind in keyof Texts as Texts[Kind] extends { description: string }
      ? `${Kind}Gate`
      : never
  ]: Texts[Kind][keyof Texts[Kind] & 'description'];
};
