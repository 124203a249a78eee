import { own } from '../../lib/own';
import { PipelineSnapshot, Requirement, Stage } from '../../model';
import { GateRule } from './GateRule';

export type SetupSnapshot = Partial<Pick<PipelineSnapshot, 'setupProblems'>>;

/** Never met: a stage has this requirement only while a problem blocks it. */
export const setupRule: GateRule<string> = {
  class: 'static',
  sameForAllFreight: () => true,
  evaluate: message => ({ status: 'Unmet', message, details: { setup: true } }),
};

export function isSetupProblem({ details, status }: Requirement): boolean {
  return details?.setup === true && status === 'Unmet';
}

/** Describes the stage's problems, if one of them blocks it. */
export function blockingSetup(snapshot: SetupSnapshot, stage: Stage) {
  return problemsOf(snapshot, stage).some(({ blocks }) => blocks)
    ? describeSetup(snapshot, stage)
    : undefined;
}

export function describeSetup(snapshot: SetupSnapshot, stage: Stage) {
  const messages = problemsOf(snapshot, stage)
    .filter(({ isUnchecked }) => !isUnchecked)
    .map(({ message }) => message);
  const more = messages.length > 1 ? ` (${messages.length - 1} more)` : '';
  return messages.length > 0 ? messages[0] + more : undefined;
}

function problemsOf({ setupProblems }: SetupSnapshot, { name }: Stage) {
  return (setupProblems && own(setupProblems, name)) ?? [];
}
