export { ActionButton, type ActionButtonProps } from './ActionButton';
export { FindingButton } from './FindingButton';
export { useActionDraft } from './useActionDraft';
export { useMayRollBack } from './useMayRollBack';
export { usePermittedActions } from './usePermittedActions';
