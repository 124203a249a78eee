import { TerminalError } from '@promotions/backstage-plugin-promotions-node';

/** The step cannot run as declared. Not retried. */
export class RenderError extends TerminalError {
  override name = 'RenderError';
}
