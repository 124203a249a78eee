import {
  Actor,
  EventSender,
} from '@promotions/backstage-plugin-promotions-backend/internal';

const person = (name: string): Actor => ({
  ref: `user:default/${name}`,
  kind: 'person',
  mayPromote: () => true,
});

export const ADA = person('ada');
export const RITA = person('rita');
export const UMA = person('uma');

/** A sender that may report deployments of every entity. */
export const CLUSTER: EventSender = {
  name: 'cluster',
  mayReportFor: () => true,
};
