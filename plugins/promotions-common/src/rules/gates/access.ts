import { own } from '../../lib/own';
import { AccessProblem, PipelineSnapshot, Requirement } from '../../model';
import { GateRule } from './GateRule';

/** The ID of the requirement. */
export const ACCESS = 'access';

/**
 * Never met: a stage has this requirement only while the configuration has the
 * problem. It is part of the setup check, but cannot be overridden.
 */
export const accessRule: GateRule<AccessProblem> = {
  class: 'static',
  sameForAllFreight: () => true,
  evaluate: ({ message }) => ({
    status: 'Unmet',
    message,
    details: { setup: true, access: true },
  }),
};

export function isAccessProblem({ details }: Requirement): boolean {
  return details?.access === true;
}

export function listAccessProblems(
  { accessProblems }: Pick<PipelineSnapshot, 'accessProblems'>,
  stage: string,
): AccessProblem[] {
  return (accessProblems && own(accessProblems, stage)) ?? [];
}
