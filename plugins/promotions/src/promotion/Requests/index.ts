export { ConfirmRequestButton } from './ConfirmRequestButton';
export { DeclineButton } from './DeclineButton';
export { RequestBadge } from './RequestBadge';
export { WithdrawButton } from './WithdrawButton';
