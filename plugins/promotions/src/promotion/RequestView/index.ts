export { RequestDialog } from './RequestDialog';
export { RequestView } from './RequestView';
export { useRequest } from './useRequest';
