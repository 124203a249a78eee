import {
  HealthCheck,
  OutsideRevision,
  StepCondition,
  StepRevision,
} from '@promotions/backstage-plugin-promotions-node';
import { AttemptResult } from '../planner/steps/transitions';

/** The result of an attempt, and what it reports about the stage. */
export type ParsedStepResult = AttemptResult & {
  conditions?: StepCondition[];
  healthChecks?: HealthCheck[];
  left?: OutsideRevision[];
  redoFrom?: string;
  revised?: StepRevision[];
};
