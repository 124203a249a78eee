import { isTerminal } from '@promotions/backstage-plugin-promotions-node';
import { parse } from 'yaml';
import { Cluster, Kind, KubeObject } from '../cluster';

export const PROJECTS: Kind = {
  apiVersion: 'argoproj.io/v1alpha1',
  plural: 'appprojects',
};
const CONFIG_MAPS: Kind = { apiVersion: 'v1', plural: 'configmaps' };

/** An entry of `globalProjects` in `argocd-cm`. */
interface GlobalProject {
  projectName: string;
  labelSelector?: {
    matchLabels?: Record<string, string>;
    matchExpressions?: Array<{
      key: string;
      operator: string;
      values?: string[];
    }>;
  };
}

/** Returns an AppProject, followed by the global projects that it inherits from. */
export async function readProjects<Spec>(cluster: Cluster, name: string) {
  const read = (item: string) =>
    cluster.get<KubeObject & { spec?: Spec }>(PROJECTS, item);
  const project = await read(name);
  if (!project) {
    return [];
  }
  const inherited = await Promise.all(
    (await readGlobalProjects(cluster))
      .filter(it => selects(it, project.metadata.labels))
      .map(it => read(it.projectName)),
  );
  return [project, ...inherited.flatMap(it => it ?? [])];
}

async function readGlobalProjects(cluster: Cluster): Promise<GlobalProject[]> {
  try {
    const settings = await cluster.get<{ data?: { globalProjects?: string } }>(
      CONFIG_MAPS,
      'argocd-cm',
    );
    return parse(settings?.data?.globalProjects ?? '') ?? [];
  } catch (error) {
    // A role without access to the settings still finds the project's own windows.
    if (isTerminal(error)) {
      return [];
    }
    throw error;
  }
}

function selects(
  { labelSelector }: GlobalProject,
  labels: Record<string, string> = {},
): boolean {
  const { matchLabels, matchExpressions } = labelSelector ?? {};
  return (
    Object.entries(matchLabels ?? {}).every(
      ([key, value]) => labels[key] === String(value),
    ) &&
    (matchExpressions ?? []).every(({ key, operator, values }) => {
      const isFound = operator.endsWith('In')
        ? values?.map(String).includes(labels[key])
        : Object.hasOwn(labels, key);
      return ['In', 'Exists'].includes(operator) ? isFound : !isFound;
    })
  );
}
