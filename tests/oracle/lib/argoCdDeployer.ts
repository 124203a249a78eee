import { until } from '@promotions/testkit/engine';
import {
  ArgoCd,
  ARGOCD_NAMESPACE,
} from '../../../plugins/promotions-backend-module-kubernetes/src/__testUtils__/ArgoCd';
import { bindRole } from '../../../plugins/promotions-backend-module-kubernetes/src/__testUtils__/bindRole';
import { DEFINITIONS, readInstallation } from '../../canaries/lib/installation';
import { gitopsRole } from '../../../plugins/promotions-backend-module-kubernetes/src/__testUtils__/manual';
import { buildAnnotations, Deployer } from './Deployer';
import { ROLLOUTS } from './Stage';

/** Generous, because all services sync at once, and Argo CD queues their operations. */
const OPERATION_TIMEOUT_MS = 240_000;

export async function startArgoCd(hasRollouts: boolean): Promise<Deployer> {
  const rollouts = hasRollouts
    ? readInstallation(process.env.PROMOTIONS_ROLLOUTS_DIR)
    : undefined;
  const argoCd = await ArgoCd.start();
  try {
    if (rollouts) {
      const admin = argoCd.plane.admin();
      for (const definition of rollouts.definitions) {
        await admin.create(DEFINITIONS, definition);
      }
      await until(() => admin.list(ROLLOUTS).catch(() => false));
      await argoCd.startRollouts(rollouts.controller);
    }
    await bindRole(argoCd.plane, gitopsRole, ARGOCD_NAMESPACE);
    return await connect(argoCd);
  } catch (error) {
    await argoCd.stop();
    throw error;
  }
}

async function connect(argoCd: ArgoCd): Promise<Deployer> {
  const api = await argoCd.startSecureApi();
  const adminToken = (await api.logIn('admin'))!;
  const operate = async (name: string, operation: string, body: object) => {
    const isIdle = async () => !(await argoCd.application(name)).operation;
    await until(isIdle, OPERATION_TIMEOUT_MS);
    const path = `/applications/${name}/${operation}`;
    const response = await api.request(adminToken, path, body);
    if (response.status !== 200) {
      throw new Error(`POST ${path} failed: ${JSON.stringify(response)}`);
    }
    await until(isIdle, OPERATION_TIMEOUT_MS);
  };
  const sync = (name: string) => operate(name, 'sync', {});
  return {
    plane: argoCd.plane,
    workloads: argoCd.workloads,
    api: { url: api.url, token: api.tokens.promotions },
    async create(object) {
      const {
        name,
        service,
        stage,
        repository,
        isAutomated,
        path = stage,
      } = object;
      await argoCd.createApplication(
        { name, labels: { service }, annotations: buildAnnotations(object) },
        {
          source: { repoURL: repository, targetRevision: 'main', path },
          ...(isAutomated && { syncPolicy: { automated: {} } }),
        },
      );
      if (!isAutomated) {
        await sync(name);
      }
    },
    refresh: name => argoCd.refresh(name),
    sync,
    async findRollback(name) {
      const { status } = await argoCd.application(name);
      const previous = status?.history?.at(-2) as { id?: number } | undefined;
      return (
        previous && (() => operate(name, 'rollback', { id: previous.id ?? 0 }))
      );
    },
    stop: () => argoCd.stop(),
  };
}
