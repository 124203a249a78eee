import { Board } from '@promotions/backstage-plugin-promotions-common';
import { TestApi } from '@promotions/testkit/api';
import { Stored } from '../lib/stored';

const PAGE = '?limit=100';
const LISTS = ['timeline', 'freight', 'archive', 'promotions', 'runs'];
const TEXT_FIELDS = ['message', 'reason'];

/** The other fields of a stage are computed for each request, like decisions. */
const STORED_STAGE_FIELDS = [
  'name',
  'description',
  'labels',
  'environment',
  'controlFlow',
  'requests',
  'upstreams',
  'targets',
  'requiredTargets',
  'gates',
  'freezes',
  'current',
  'run',
  'tasks',
  'conditions',
  'holds',
  'overrides',
];

/** Reads everything in `rows` through the API. */
export async function readAnswers(
  api: TestApi,
  { rows, now }: Pick<Stored, 'rows' | 'now'>,
): Promise<Stored['said']> {
  const said: Stored['said'] = [];
  // The rows of the fleet are a cache.
  const storedText = JSON.stringify({ ...rows, fleet_rows: [] });
  for (const path of new Set(pathsOf(rows, now))) {
    const { status, body, text } = await api.call('get', path);
    if (status !== 200) {
      throw new Error(`GET ${path} failed: ${text}`);
    }
    said.push({
      path,
      answer: withoutComputedText(storedPartOf(path, body), storedText),
    });
  }
  return said;
}

function pathsOf(rows: Stored['rows'], now: string): string[] {
  const withLog = (path: string) => [path, `${path}/log`];
  return [
    ...['pipelines', 'freezes', 'policies', 'environments'].map(
      list => `/${list}${PAGE}`,
    ),
    '/templates',
    `/fleet/matrix${PAGE}`,
    `/fleet/deployments${PAGE}`,
    '/fleet/choices',
    '/fleet/metrics',
    `/fleet/calendar?month=${now.slice(0, 7)}&timeZone=UTC`,
    ...rows.deployments.map(
      ({ version }) => `/fleet/versions?search=${version}`,
    ),
    ...rows.pipelines.flatMap(({ id }) => [
      `/pipelines/${id}`,
      `/pipelines/${id}/board`,
      ...LISTS.map(list => `/pipelines/${id}/${list}${PAGE}`),
    ]),
    ...rows.promotions.flatMap(({ id }) => withLog(`/promotions/${id}`)),
    ...rows.tasks.flatMap(({ id }) => withLog(`/tasks/${id}`)),
    ...rows.stage_runs.map(({ id }) => `/runs/${id}`),
    ...rows.conditions.map(
      ({ pipeline_id: id, stage, type, target }) =>
        `/pipelines/${id}/stages/${stage}/conditions/${type}/transitions?limit=5${
          target ? `&target=${target}` : ''
        }`,
    ),
  ];
}

function storedPartOf(path: string, body: Record<string, unknown>) {
  if (path.endsWith('/board')) {
    return storedPartOfBoard(body as Board);
  }
  // The approvals that an unfinished promotion needs are evaluated per request.
  return path.startsWith('/promotions/') && !body.finishedAt
    ? { ...body, decision: undefined, asks: undefined }
    : body;
}

function storedPartOfBoard({ origins, stages }: Board) {
  return {
    origins,
    stages: stages.map(stage =>
      Object.fromEntries(
        Object.entries(stage).filter(([field]) =>
          STORED_STAGE_FIELDS.includes(field),
        ),
      ),
    ),
  };
}

/** Drops text that is computed for each request, because it may be reworded. */
function withoutComputedText(answer: unknown, storedText: string): unknown {
  return JSON.parse(JSON.stringify(answer), (key, value) =>
    TEXT_FIELDS.includes(key) &&
    typeof value === 'string' &&
    !storedText.includes(JSON.stringify(value).slice(1, -1))
      ? undefined
      : value,
  );
}
