export { AbortButton } from './AbortButton';
export { ConfirmRequestButton } from './ConfirmRequestButton';
export { DeclineButton } from './DeclineButton';
export { RequestBadge } from './RequestBadge';
