/** Definition of a metric. docs/reference/metrics.md is generated from these. */
export interface Metric {
  name: string;
  /** A UCUM unit. */
  unit: string;
  /** Attribute names. Each has low cardinality. */
  attributes: readonly string[];
  description: string;
}

export const COUNTERS = {
  conflicts: {
    name: 'promotions.conflicts',
    unit: '{conflict}',
    attributes: [],
    description: 'Changes that were retried because of a conflict',
  },
  decisions: {
    name: 'promotions.decisions',
    unit: '{decision}',
    attributes: ['verdict'],
    description: 'Decisions on promotion requests',
  },
  ended: {
    name: 'promotions.ended',
    unit: '{promotion}',
    attributes: ['phase'],
    description: 'Finished promotions',
  },
  tasks: {
    name: 'promotions.tasks.ended',
    unit: '{task}',
    attributes: ['state'],
    description: 'Finished verification and promotion tasks',
  },
  events: {
    name: 'promotions.events',
    unit: '{event}',
    attributes: ['outcome'],
    description: 'Deployment events: accepted, repeated, refused or settled',
  },
  outbox: {
    name: 'promotions.outbox.entries',
    unit: '{entry}',
    attributes: ['kind', 'outcome'],
    description: 'Signals, events and notifications: sent, failed or given up',
  },
  history: {
    name: 'promotions.history.records',
    unit: '{record}',
    attributes: ['outcome'],
    description:
      'History records that were archived or deleted from the archive',
  },
} satisfies Record<string, Metric>;

/** Duration histograms. */
export const HISTOGRAMS = {
  pass: {
    name: 'promotions.pass.duration',
    unit: 's',
    attributes: ['result'],
    description: 'Duration of engine passes, by result: ok, conflict or error',
  },
  step: {
    name: 'promotions.step.duration',
    unit: 's',
    attributes: ['uses', 'outcome'],
    description: 'Duration of step attempts in promotions and tasks',
  },
  probe: {
    name: 'promotions.probe.duration',
    unit: 's',
    attributes: ['uses', 'outcome'],
    description: 'Duration of condition source probes, by outcome: ok or error',
  },
} satisfies Record<string, Metric>;

/** Observable gauges, read at collection time. */
export const GAUGES = {
  open: {
    name: 'promotions.open',
    unit: '{promotion}',
    attributes: ['phase'],
    description: 'Pending and running promotions',
  },
  age: {
    name: 'promotions.queue.age',
    unit: 's',
    attributes: ['queue'],
    description: 'Age of the oldest waiting item',
  },
  waiting: {
    name: 'promotions.queue.waiting',
    unit: '{item}',
    attributes: ['queue'],
    description: 'Number of waiting items',
  },
  unasked: {
    name: 'promotions.sender.unasked',
    unit: 's',
    attributes: ['sender'],
    description: 'How long polling the controller of a sender has been failing',
  },
  catalog: {
    name: 'promotions.catalog.unavailable',
    unit: 's',
    attributes: [],
    description: 'How long this replica has been unable to read the catalog',
  },
  frequency: {
    name: 'promotions.delivery.frequency',
    unit: '{deployment}/d',
    attributes: ['environment'],
    description: 'Deployment frequency in the last 30 days',
  },
  leadTime: {
    name: 'promotions.delivery.lead_time',
    unit: 's',
    attributes: ['environment'],
    description: 'Median lead time for changes in the last 30 days',
  },
  failureRate: {
    name: 'promotions.delivery.failure_rate',
    unit: '1',
    attributes: ['environment'],
    description: 'Change failure rate in the last 30 days',
  },
  restoreTime: {
    name: 'promotions.delivery.restore_time',
    unit: 's',
    attributes: ['environment'],
    description: 'Median time to restore in the last 30 days',
  },
} satisfies Record<string, Metric>;
