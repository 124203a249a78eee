import { LAYOUTS } from './layouts';
import { Shop } from './Shop';

/** How Promotions learns of a deployment: `flux-reconcile`, a `flux` condition, or signed events. */
export type Integration = 'step' | 'condition' | 'events';

/** The `rollbackGracePeriod` of the scenarios with automatic rollback. */
export const GRACE_SECONDS = 3;

export interface Scenario {
  title: string;
  /** The scenario runs once with each. The third item names the case's recording. */
  cases: Array<[keyof typeof LAYOUTS, Integration, string?]>;
  /** Replaces keys in the spec of the object that deploys prod. */
  spec?: object;
  autoRollback?: boolean;
  /** Adds a step after `flux-reconcile`. */
  hasLaterStep?: boolean;
  /** Runs before the pipeline is declared. */
  prepare?(shop: Shop): Promise<void>;
  /** Starts with a stage that runs 1.0.0, and has had no promotion. */
  run(shop: Shop): Promise<void>;
}

export interface ScenarioCase {
  component: string;
  scenario: Scenario;
  layout: keyof typeof LAYOUTS;
  integration: Integration;
  recording?: string;
}

export function listCases(scenarios: Scenario[]): ScenarioCase[] {
  return scenarios
    .flatMap(scenario =>
      scenario.cases.map(([layout, integration, recording]) => ({
        scenario,
        layout,
        integration,
        recording,
      })),
    )
    .map((item, index) => ({ ...item, component: `shop${index + 10}` }));
}
