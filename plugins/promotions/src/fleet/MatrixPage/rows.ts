import {
  MatrixCell,
  MatrixQuery,
  MatrixRow,
  MatrixStage,
} from '@promotions/backstage-plugin-promotions-common';
import {
  behindOf,
  byUrgency,
  CsvRows,
  isProblem,
} from '@promotions/backstage-plugin-promotions-common/pages';
import { shortRef } from '../../model/fleetFilter';
import { lastSegment } from '../../model/pipelineTitle';

/**
 * A line of the grid: a pipeline, or the heading of the group that starts with
 * it.
 */
export interface Line {
  row: MatrixRow;
  /** Index of the pipeline, not counting headings. */
  index: number;
  heading?: 'owner' | 'system';
}

export function linesOf(
  rows: MatrixRow[],
  order: MatrixQuery['order'] = 'name',
): Line[] {
  return rows.flatMap((row, index) =>
    order !== 'name' && (index === 0 || rows[index - 1][order] !== row[order])
      ? [
          { row, index, heading: order },
          { row, index },
        ]
      : [{ row, index }],
  );
}

/** Omits the pipeline name if it equals the component name. */
export function namesOf(row: MatrixRow): {
  component: string;
  pipeline?: string;
} {
  return {
    component: row.entityTitle ?? shortRef(row.entityRef),
    pipeline:
      row.name === lastSegment(row.entityRef)
        ? undefined
        : (row.title ?? lastSegment(row.name)),
  };
}

/** Returns the component's name, with the pipeline's name if that differs. */
export function fullNameOf(row: MatrixRow): string {
  const { component, pipeline } = namesOf(row);
  return pipeline ? `${component} (${pipeline})` : component;
}

export const firstFinding = (stage: MatrixStage) => stage.findings[0];

export function hasProblem(stage: MatrixStage): boolean {
  return isProblem(firstFinding(stage));
}

/**
 * Returns the stage that represents a cell: the most urgent problem, else one
 * awaiting approval, else the furthest behind.
 */
export function leadingStage(cell: MatrixCell): MatrixStage {
  const [worst] = cell.stages
    .filter(({ state }) => state === cell.state)
    .sort((a, b) => behindOf(b) - behindOf(a));
  return (
    [worst, ...cell.stages]
      .filter(hasProblem)
      .sort((a, b) => byUrgency(firstFinding(a), firstFinding(b)))
      .at(0) ??
    cell.stages.find(stage => stage.waiting.length > 0) ??
    worst
  );
}

/** Returns the stages of a cell that have the same status and versions as `stage`. */
export function stagesLike(
  cell: MatrixCell,
  stage: MatrixStage,
): MatrixStage[] {
  return cell.stages.filter(
    other =>
      other.state === stage.state &&
      nameHeadline(other) === nameHeadline(stage) &&
      other.inGit === stage.inGit &&
      firstFinding(other).kind === firstFinding(stage).kind &&
      versionsOf(other.current) === versionsOf(stage.current),
  );
}

export function versionsOf(freight: Array<{ version: string }>): string {
  return [...new Set(freight.map(({ version }) => version))].join(', ');
}

/** Names what serves in a stage. The matrix omits `serving` if it equals `current`. */
export function nameHeadline(stage: Pick<MatrixStage, 'serving' | 'current'>) {
  return stage.serving?.version ?? versionsOf(stage.current);
}

const HEADINGS = [
  'entity',
  'pipeline',
  'owner',
  'system',
  'type',
  'broken',
  'environment',
  'stage',
  'state',
  'origin',
  'version',
  'since',
  'behind',
  'incoming',
  'waiting',
  'freeze',
  // The serving version. Do not rename the heading, because scripts may depend
  // on it.
  'actual',
];

/**
 * Builds one CSV row per version and stage, with blank cells for empty stages
 * and pipelines.
 */
export function toCsvRows(rows: MatrixRow[]): CsvRows {
  const orBlank = <T>(list: T[]): Array<T | undefined> =>
    list.length > 0 ? list : [undefined];
  const lines = rows.flatMap(row => {
    const stages = row.cells.flatMap(cell =>
      cell.stages.map(stage => ({ ...stage, environment: cell.environment })),
    );
    return orBlank(stages).flatMap(stage =>
      orBlank(stage?.current ?? []).map(current => [
        row.entityRef,
        row.name,
        row.owner,
        row.system,
        row.type,
        row.broken,
        stage?.environment,
        stage?.name,
        stage?.state,
        current?.origin,
        current?.version,
        current?.since,
        stage?.serving?.behind ?? current?.behind,
        versionsOf(stage?.incoming ?? []),
        versionsOf(stage?.waiting ?? []),
        stage?.freeze?.title,
        stage?.serving?.version ?? current?.version,
      ]),
    );
  });
  return [HEADINGS, ...lines];
}

/** Whether the user can promote or request the next version. */
export function hasArrow(stage: MatrixStage): boolean {
  const { promotable, freeze, next } = stage;
  return Boolean(promotable) && !freeze && next === 'available';
}
