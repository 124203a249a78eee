export { ActionButton } from './ActionButton';
export { FindingButton } from './FindingButton';
export { RetractForm } from './RetractForm';
export { useActionDraft } from './useActionDraft';
export { useMayRollBack } from './useMayRollBack';
export { usePermittedActions } from './usePermittedActions';
