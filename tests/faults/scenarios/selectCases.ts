import { Case } from '../lib/Case';
import { sample } from '../lib/sample';
import type { Point } from '../replica/FaultPoints';
import { listPointCases } from './atPoints';
import { branchLeaseCases } from './branchLease';
import { clockCases } from './clocks';
import { databaseCases } from './database';
import { eventCases } from './events';
import { jobCases } from './jobs';
import { shutdownCases } from './shutdown';

/** Number of other points at which a sampled run injects each kind of fault. */
export const SAMPLES_PER_FAULT = 6;

/** The named cases that the short run includes. */
const SHORT =
  /^the same event|^PostgreSQL killed|^connection of one.*silent|by 10 min|^SIGTERM 300|branch, during|^SIG\w+ while/;

export type Scope =
  | { kind: 'short' }
  | { kind: 'sampled'; seed: string }
  | { kind: 'exhaustive' };

/** Lists the cases of a run, in the order in which they should start. */
export function selectCases(points: Point[], scope: Scope): Case[] {
  const { milestones, others } = listPointCases(points);
  const named = (...lists: Case[][]) =>
    lists.flat().filter(it => scope.kind !== 'short' || SHORT.test(it.name));
  return [
    ...named(eventCases, databaseCases, branchLeaseCases),
    ...milestones,
    ...others.flatMap(cases => selectOthers(cases, scope)),
    // These need other settings. Grouping them saves restarts.
    ...named(jobCases, shutdownCases),
    // Last, because they leave records with future timestamps.
    ...named(clockCases),
  ];
}

function selectOthers(cases: Case[], scope: Scope): Case[] {
  if (scope.kind === 'sampled') {
    return sample(cases, SAMPLES_PER_FAULT, scope.seed);
  }
  return scope.kind === 'exhaustive' ? cases : [];
}
