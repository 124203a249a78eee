import {
  coreServices,
  createBackendPlugin,
} from '@backstage/backend-plugin-api';
import { EventParams, eventsServiceRef } from '@backstage/plugin-events-node';

/**
 * A plugin for a backend in a child process. It sends the events of the topics
 * to the parent process, and publishes the parent's messages.
 */
export function createEventRelay(topics: string[]) {
  return createBackendPlugin({
    pluginId: 'relay',
    register: reg =>
      reg.registerInit({
        // The router serves the keys that verify the plugin's tokens.
        deps: { events: eventsServiceRef, router: coreServices.httpRouter },
        async init({ events }) {
          process.on('message', (event: EventParams) => events.publish(event));
          await events.subscribe({
            id: 'parent',
            topics,
            onEvent: async event => void process.send?.(event),
          });
        },
      }),
  });
}
