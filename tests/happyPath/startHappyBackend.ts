import { notificationService } from '@backstage/plugin-notifications-node';
import {
  BackendOptions,
  provideService,
  startBackend,
} from '@promotions/testkit/backend';
import { HappyPath } from './HappyPath';

export type HappyBackend = Awaited<ReturnType<typeof startHappyBackend>>;

/**
 * Starts a test backend with a {@link HappyPath}, which sees the notifications to
 * all recipients. Stopping the backend checks it once more.
 */
export async function startHappyBackend(options: BackendOptions) {
  const sent: Array<{ topic?: string; title: string }> = [];
  const recorder = provideService(notificationService, {
    send: async ({ payload }) => void sent.push(payload),
  });
  const backend = await startBackend({
    ...options,
    features: [...(options.features ?? []), recorder],
  });
  const happyPath = new HappyPath({
    api: backend.serviceClient,
    listNotifications: async () => sent,
    readLog: async () => backend.log,
  });
  const stop = () => happyPath.check().finally(backend.stop);
  return { ...backend, stop, happyPath, notifications: sent };
}
