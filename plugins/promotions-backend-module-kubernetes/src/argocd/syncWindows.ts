import { evaluateWindows } from '@promotions/backstage-plugin-promotions-common/internal';
import { parseDuration } from '@promotions/backstage-plugin-promotions-common';
import { minimatch } from 'minimatch';
import { Cluster } from '../cluster';
import { readProjects } from './projects';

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
  /** The namespace of Argo CD, which has the projects of all Applications. */
  controllerNamespace?: string;
  destination?: { name?: string; server?: string; namespace?: string };
}

/**
 * Whether a sync window blocks the automated sync. Argo CD records this only in
 * its log, so the windows are read from the AppProjects.
 *
 * @throws if the AppProject is unreadable, or a window is invalid
 */
export async function isWindowClosed(
  cluster: Cluster,
  subject: WindowSubject,
): Promise<boolean> {
  const projects = await readProjects<{ syncWindows?: SyncWindow[] }>(
    cluster,
    subject.project,
  );
  const windowsOf = (kind: string) =>
    projects
      .flatMap(({ spec }) => spec?.syncWindows ?? [])
      .filter(window => window.kind === kind && applies(window, subject))
      .map(({ schedule, duration, timeZone }) => ({
        schedule: schedule.replaceAll('?', '*'),
        duration: parseDuration(duration),
        timeZone: timeZone || 'UTC',
      }));
  const [allow, deny] = [windowsOf('allow'), windowsOf('deny')];
  return !evaluateWindows({ allow, deny, now: Date.now() }).open;
}

function applies(window: SyncWindow, { name, destination }: WindowSubject) {
  const { namespace = '', name: cluster, server } = destination ?? {};
  const match = (patterns: string[] | undefined, values: string[]) =>
    patterns?.length
      ? [patterns.some(glob => values.some(it => matches(glob, it)))]
      : [];
  const results = [
    ...match(window.applications, [name]),
    ...match(window.clusters, [cluster || [], server || []].flat()),
    ...match(window.namespaces, [namespace]),
  ];
  return (
    results.includes(true) && !(window.andOperator && results.includes(false))
  );
}

/** Argo CD's patterns have no separator, so `*` also matches the slashes of a URL. */
function matches(pattern: string, value: string): boolean {
  const flat = (text: string) => text.replaceAll('/', '\0');
  const options = { dot: true, nocomment: true, noext: true, nonegate: true };
  return pattern === '*' || minimatch(flat(value), flat(pattern), options);
}
