import { Session } from './Portal';
import { StageName } from './setup';
import { findVersions } from './truth';

const PAGE_SIZE = 100;

interface Finding {
  kind: string;
  tone: string;
}

/** The fields of the board's stage that the oracle reads. */
interface Card {
  name: string;
  findings?: Finding[];
  serving?: Headline & { pods?: Array<{ freight?: string; value?: string }> };
}

interface Headline {
  freight: string[];
  /** A version that is no freight. */
  value?: string;
}

/** The fields of the matrix's stage that the oracle reads. */
interface Cell {
  name: string;
  findings?: Finding[];
  current: Array<{ version: string }>;
  serving?: { version: string };
}

/** A stage as one surface shows it. */
export interface View {
  surface: 'board' | 'matrix' | 'status';
  headline: string[];
  /** The headline and the other versions that it lists. Undefined if it has room only for a headline. */
  named?: string[];
  findings: Finding[];
}

/** The totals of the delivery metrics, and the deployments behind them. */
export interface Metrics {
  deployments: number;
  failures: number;
  listed: Array<{ version: string; isRollback: boolean; hasFailed: boolean }>;
}

/** A stage as all surfaces of Promotions show it. */
export interface Claims {
  views: View[];
  /** The versions that the history has as rolled back in the stage. */
  rolledBack: string[];
  metrics: Metrics;
}

/** Reads the board, the matrix, the command line's `status`, the history and the metrics. */
export async function readSurfaces(session: Session, name: string) {
  const { client, pipelineId } = session;
  const [board, matrix, status, freight, timeline] = await Promise.all([
    client.getBoard(pipelineId),
    client.getMatrix({ name }),
    session.runCommand('status'),
    listVersions(session),
    client.listTimeline(pipelineId, { limit: PAGE_SIZE }),
  ]);
  const metrics = await readMetrics(session);
  const cards: Card[] = board.stages;
  const cells: Cell[] = matrix.items
    .filter(row => row.pipelineId === pipelineId)
    .flatMap(row => row.cells.flatMap(cell => cell.stages));
  const resolve = (ids: Array<string | undefined>, value?: string) => [
    ...freight.filter(it => ids.includes(it.id)).map(it => it.version),
    ...findVersions(value),
  ];

  const collect = (stage: StageName): Claims => {
    const card = cards.find(it => it.name === stage);
    const shown = card?.serving;
    const headline = resolve(shown?.freight ?? [], shown?.value);
    const listed = (card?.serving?.pods ?? []).flatMap(it =>
      resolve([it.freight], it.value),
    );
    const cell = cells.find(it => it.name === stage);
    const inCell =
      cell?.serving?.version ?? cell?.current.map(it => it.version).join();
    const row = status.split('\n').find(it => it.startsWith(`${stage} `));
    const reverted = timeline.items.filter(
      it => it.stage === stage && it.kind === 'stage.revertedOutside',
    );
    const marked = freight.filter(it => it.status.rolledBackFrom?.[stage]);
    return {
      views: [
        {
          surface: 'board',
          headline,
          named: [...new Set([...headline, ...listed])],
          findings: card?.findings ?? [],
        },
        {
          surface: 'matrix',
          headline: findVersions(inCell),
          findings: cell?.findings ?? [],
        },
        {
          surface: 'status',
          headline: findVersions(row?.split(/ {2,}/)[1]),
          findings: [],
        },
      ],
      rolledBack: resolve([
        ...reverted.map(it => it.freight),
        ...marked.map(it => it.id),
      ]),
      metrics: metrics(stage),
    };
  };
  return { dev: collect('dev'), prod: collect('prod') };
}

async function readMetrics({ client, pipelineId }: Session) {
  const [{ groups }, { items }] = await Promise.all([
    client.getDeliveryMetrics({ pipelineId }),
    client.listDeployments({ pipelineId, sort: 'oldest', limit: PAGE_SIZE }),
  ]);
  return (stage: StageName): Metrics => {
    const { deployments = 0, failures = 0 } =
      groups.find(it => it.key === stage) ?? {};
    const listed = items
      .filter(it => it.stage === stage)
      .map(it => ({
        version: findVersions(it.version)[0],
        isRollback: it.kind === 'rollback',
        hasFailed: it.failure !== undefined,
      }));
    return { deployments, failures, listed };
  };
}

/** Returns the pipeline's freight, each with the tag of its image. */
export async function listVersions({ client, pipelineId }: Session) {
  const { items } = await client.listFreight(pipelineId, { limit: PAGE_SIZE });
  return items.map(({ id, status, artifacts }) => ({
    id,
    status,
    version: findVersions(JSON.stringify(artifacts))[0],
  }));
}

export function describeClaims({
  views,
  rolledBack,
  metrics,
}: Claims): string[] {
  return [
    ...views.map(({ surface, headline, named = [], findings }) =>
      [
        `${surface}: ${headline.join(' and ') || 'no version'}`,
        ...named.filter(it => !headline.includes(it)).map(it => `lists ${it}`),
        ...findings.map(it => `${it.kind} (${it.tone})`),
      ].join(', '),
    ),
    `history: rolled back from [${rolledBack.join(', ')}]`,
    `metrics: ${JSON.stringify(metrics)}`,
  ];
}
