import { ARGOCD_NAMESPACE } from './ArgoCd';
import { ControlPlane } from './ControlPlane';
import { gitopsRole } from './manual';

const RBAC = 'rbac.authorization.k8s.io/v1';

/** Gives the user of the cluster `limited` the manual's role, in Argo CD's namespace only. */
export async function bindGitopsRole(plane: ControlPlane): Promise<void> {
  const { name } = gitopsRole.metadata;
  await plane
    .admin()
    .create({ apiVersion: RBAC, plural: 'clusterroles' }, gitopsRole);
  await plane.admin(ARGOCD_NAMESPACE).create(
    { apiVersion: RBAC, plural: 'rolebindings' },
    {
      metadata: { name },
      roleRef: { kind: 'ClusterRole', name },
      subjects: [{ kind: 'User', name: 'limited' }],
    },
  );
}
