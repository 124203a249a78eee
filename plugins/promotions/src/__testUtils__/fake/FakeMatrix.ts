import {
  FleetChoices,
  MatrixCell,
  MatrixPage,
  MatrixQuery,
  MatrixRow,
  MatrixStage,
} from '@promotions/backstage-plugin-promotions-common';
import {
  matrixStatesOf,
  pipelineStatesOf,
  byUrgency,
  FindingKind,
  FINDINGS,
  isProblem,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { ago } from '../build';

/** @param given - `kind` is that of the first finding, and defaults to the state */
export function makeMatrixStage(
  name: string,
  { kind, ...given }: Partial<MatrixStage> & { kind?: FindingKind } = {},
  behind = 0,
): MatrixStage {
  const { state = 'verified', unhealthy } = given;
  const first = kind ?? (state as FindingKind);
  const findings = [
    { kind: first, tone: FINDINGS[first].tone },
    ...(unhealthy ? [{ kind: 'unhealthy', tone: 'warning' as const }] : []),
  ];
  return {
    name,
    state,
    findings: findings
      .sort(byUrgency)
      .map(it => ({ ...it, needs: isProblem(it) ? 'owners' : 'nobody' })),
    next: 'available',
    current: [
      {
        freight: 'f1',
        version: '1.0.0',
        origin: 'app',
        since: ago(180),
        behind,
      },
    ],
    incoming: [],
    waiting: [],
    ...given,
  };
}

/** The cell takes the state of its last stage. */
export function makeCell(
  environment: string,
  stages = [makeMatrixStage(environment)],
): MatrixCell {
  return { environment, state: stages[stages.length - 1].state, stages };
}

export function makeRow(
  name: string,
  given: Partial<MatrixRow> = {},
): MatrixRow {
  return {
    pipelineId: `pipeline-${name}`,
    name,
    entityRef: `component:default/${name}`,
    broken: false,
    cells: [makeCell('dev'), makeCell('prod')],
    ...given,
  };
}

/** A row whose only stage is in the `prod` column. */
export const rowWith = (name: string, stage: MatrixStage) =>
  makeRow(name, { cells: [makeCell('prod', [stage])] });

export const manyRows = (length: number) =>
  Array.from({ length }, (_, index) =>
    makeRow(`c${String(index).padStart(4, '0')}`),
  );

/** Paginates rows that are sorted by name. Supports the name and state filters. */
export class FakeMatrix {
  readonly queries: MatrixQuery[] = [];
  error?: Error;
  catchingUp?: boolean;
  columns = ['dev', 'prod'];
  stagesWithoutEnvironment?: string[];

  constructor(public rows: MatrixRow[] = []) {}

  async getMatrix(query: MatrixQuery = {}): Promise<MatrixPage> {
    this.queries.push(query);
    if (this.error) {
      throw this.error;
    }
    const rest = this.rows.filter(
      ({ name, cells, broken }) =>
        name > (query.cursor ?? '') &&
        name.includes(query.name ?? '') &&
        (query.state?.some(state =>
          cells
            .flatMap(cell => cell.stages)
            .flatMap(matrixStatesOf)
            .concat(pipelineStatesOf({ broken }))
            .includes(state),
        ) ??
          true),
    );
    const items = rest.slice(0, query.limit);
    return {
      items,
      columns: this.columns.map(name => ({ name })),
      stagesWithoutEnvironment: this.stagesWithoutEnvironment,
      nextCursor: rest.length > items.length ? items.at(-1)?.name : undefined,
      catchingUp: this.catchingUp,
    };
  }

  async getFleetChoices(): Promise<FleetChoices> {
    return {
      environments: [{ name: 'prod', title: 'Production' }],
      owners: ['group:default/web'],
      systems: ['system:default/shop'],
      domains: ['domain:default/sales'],
      types: ['service'],
      tags: ['go', 'java'],
    };
  }
}
