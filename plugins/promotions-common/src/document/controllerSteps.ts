export const FLUX_STEP = 'flux-reconcile';

/**
 * The steps that make a deployment tool deploy, and then wait for it. The pass
 * identifies them by name, because it has no runners.
 */
export const SYNC_STEPS = ['argocd-sync', 'argocd-update', FLUX_STEP];
