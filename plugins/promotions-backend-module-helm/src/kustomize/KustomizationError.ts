import { TerminalError } from '@promotions/backstage-plugin-promotions-node';

/** A kustomization that cannot be rendered, with advice for the step's author. */
export class KustomizationError extends TerminalError {
  constructor(
    readonly problem: string,
    advice: string,
  ) {
    super(`${problem}. ${advice}`);
  }
}
