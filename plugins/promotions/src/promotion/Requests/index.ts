export { AbortButton } from './AbortButton';
export { ReleaseBadge } from './ReleaseBadge';
export { RequestBadge } from './RequestBadge';
export { Requester } from './Requester';
export { RequestTitle } from './RequestTitle';
export { ReviewButton } from './ReviewButton';
export { useRequestMessage } from './useRequestMessage';
