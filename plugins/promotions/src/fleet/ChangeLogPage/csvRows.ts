import { ChangeLogEntry } from '@promotions/backstage-plugin-promotions-common';
import { CsvRows } from '@promotions/backstage-plugin-promotions-common/pages';
import { Texts } from '../../texts/useTexts';
import { statusOf } from './status';

const withNote = (text: string, note?: string) =>
  note ? `${text}: ${note}` : text;

/**
 * Headers are the names of the API's fields. A list has one item per line. Add
 * columns at the end, because scripts may read them by position.
 */
const COLUMNS: Record<
  string,
  (entry: ChangeLogEntry, t: Texts) => string | string[] | undefined
> = {
  at: entry => entry.at,
  kind: entry => entry.kind,
  environments: entry => entry.environments,
  entityRef: entry => entry.entityRef,
  owners: entry => entry.owners,
  pipelineName: entry => entry.pipelineName,
  stage: entry => entry.stage,
  name: entry => entry.name,
  versions: entry => entry.versions,
  commits: entry =>
    entry.commits?.map(({ repository, commit }) =>
      repository ? `${repository}@${commit}` : commit,
    ),
  changeRequests: entry => entry.changeRequests?.map(({ url }) => url),
  actor: entry => entry.actor,
  author: entry => entry.author,
  reason: entry => entry.reason,
  approvals: entry =>
    entry.approvals?.map(it => withNote(`${it.by} (${it.gate})`, it.comment)),
  overrides: entry =>
    entry.overrides?.map(it => withNote(`${it.by} (${it.gate})`, it.reason)),
  outcome: entry => entry.outcome,
  failure: entry => entry.failure,
  message: entry => entry.message,
  changes: entry =>
    entry.changes?.map(
      ({ path, before = '(none)', after = '(none)' }) =>
        `${path}: ${before} -> ${after}`,
    ),
  document: ({ document }) =>
    document && [document.location, document.blob ?? []].flat(),
  unknown: entry => entry.unknown,
  id: entry => entry.id,
  rollback: entry => entry.rollback?.toString(),
  'release.state': ({ release }) => release?.state,
  'release.problem': ({ release }) => release?.problem,
  'release.failedPhase': ({ release }) => release?.failedPhase,
  'release.message': ({ release }) => release?.message,
  blockedMerges: entry =>
    entry.blockedMerges?.map(
      ({ url, by = 'unknown', gates }) => `${by} (${gates.join(', ')}): ${url}`,
    ),
  // As on the page. `outcome` covers only the steps of a promotion.
  status: (entry, t) => statusOf(t, entry).label,
  external: entry => entry.external?.toString(),
  unmet: entry => entry.unmet?.map(it => withNote(it.gate, it.message)),
  'train.id': ({ train }) => train?.id,
  'train.title': ({ train }) => train?.title,
};

export function csvRows(t: Texts, entries: ChangeLogEntry[]): CsvRows {
  return [
    Object.keys(COLUMNS),
    ...entries.map(entry =>
      Object.values(COLUMNS).map(cell => [cell(entry, t)].flat().join('\n')),
    ),
  ];
}
