import { AuditorServiceCreateEventOptions } from '@backstage/backend-plugin-api';
import { mockServices } from '@backstage/backend-test-utils';

export interface AuditEvent {
  eventId: string;
  /** `begun`, `succeeded`, or the name of the error. */
  outcome: string;
  meta?: object;
}

/** An auditor that appends its events to `state.audited`. */
export function createRecordingAuditor(state: { audited: AuditEvent[] }) {
  return mockServices.auditor.mock({
    createEvent: async ({
      eventId,
      meta,
    }: AuditorServiceCreateEventOptions) => {
      const event: AuditEvent = { eventId, outcome: 'begun', meta };
      state.audited.push(event);
      return {
        success: async (result?: { meta?: object }) => {
          event.outcome = 'succeeded';
          event.meta = result?.meta ? { ...meta, ...result.meta } : meta;
        },
        fail: async ({ error }) => {
          event.outcome = error.name;
        },
      };
    },
  });
}
