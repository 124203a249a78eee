import {
  Canary,
  CanaryAction,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { SourceContext } from './sources';

export interface CanaryActionContext extends Pick<
  SourceContext<unknown>,
  'pipeline' | 'outbound' | 'signal'
> {
  stage: { name: string };
  /** As the source last reported it. */
  canary: Canary;
  action: CanaryAction;
  /** Called once, after all checks. It cancels the action by throwing. */
  beforeEffect(): Promise<void>;
}

/** A condition source that can act on the canaries that it reports. */
export interface CanaryActions {
  /** @throws TerminalError if the action is not allowed, or the Rollout has moved on */
  runCanaryAction(context: CanaryActionContext): Promise<void>;
}
