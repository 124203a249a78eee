import {
  evaluateWindows,
  matchesGlob,
  parseDuration,
} from '@promotions/backstage-plugin-promotions-common/engine';
import { Cluster, Kind, KubeObject } from '../cluster';

const PROJECTS: Kind = {
  apiVersion: 'argoproj.io/v1alpha1',
  plural: 'appprojects',
};

interface SyncWindow {
  kind: string;
  schedule: string;
  duration: string;
  timeZone?: string;
  applications?: string[];
  clusters?: string[];
  namespaces?: string[];
  andOperator?: boolean;
}

/** The fields of an Application that select its sync windows. */
export interface WindowSubject {
  name: string;
  project: string;
  destination?: { name?: string; server?: string; namespace?: string };
}

/**
 * Whether a sync window blocks the automated sync. Argo CD records this only in
 * its log, so the windows are read from the AppProject.
 *
 * @throws if the AppProject is unreadable, or a window is invalid
 */
export async function isWindowClosed(
  cluster: Cluster,
  subject: WindowSubject,
): Promise<boolean> {
  const project = await cluster.get<
    KubeObject & { spec?: { syncWindows?: SyncWindow[] } }
  >(PROJECTS, subject.project);
  const windowsOf = (kind: string) =>
    (project?.spec?.syncWindows ?? [])
      .filter(window => window.kind === kind && applies(window, subject))
      .map(({ schedule, duration, timeZone }) => ({
        schedule,
        duration: parseDuration(duration),
        timeZone: timeZone || 'UTC',
      }));
  const [allow, deny] = [windowsOf('allow'), windowsOf('deny')];
  return !evaluateWindows({ allow, deny, now: Date.now() }).open;
}

function applies(window: SyncWindow, { name, destination }: WindowSubject) {
  const match = (patterns?: string[], ...values: Array<string | undefined>) =>
    patterns?.length
      ? [patterns.some(glob => values.some(it => it && matchesGlob(glob, it)))]
      : [];
  const results = [
    ...match(window.applications, name),
    ...match(window.clusters, destination?.name, destination?.server),
    ...match(window.namespaces, destination?.namespace),
  ];
  return (
    results.includes(true) && !(window.andOperator && results.includes(false))
  );
}
