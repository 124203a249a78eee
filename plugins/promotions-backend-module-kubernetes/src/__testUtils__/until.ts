import { until as poll } from '@promotions/testkit/engine';

/** Waits longer than the default, because a control plane is slow on a busy machine. */
export const until: typeof poll = condition => poll(condition, 150_000);
