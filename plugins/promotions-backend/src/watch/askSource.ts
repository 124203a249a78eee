import { LoggerService } from '@backstage/backend-plugin-api';
import {
  Freight,
  PipelineSnapshot,
} from '@promotions/backstage-plugin-promotions-common';
import { withoutMarks } from '@promotions/backstage-plugin-promotions-common/engine';
import {
  ConditionReport,
  ConditionSource,
  WatchedCondition,
} from '@promotions/backstage-plugin-promotions-node';
import { Mask } from '../engine/work/Mask';
import { parseLeft } from '../engine/work/reports';
import { Outbounds, ReachedBy, stagesOf } from '../outbound';
import { PipelineIdentity } from '../environments/Environments';
import { inTime } from '../support/inTime';
import { masking } from './masking';

/** What asking a condition source needs of its surroundings. */
export interface AskContext {
  source(uses: string): ConditionSource | undefined;
  outboundFor: Outbounds['outboundFor'];
  logger: LoggerService;
}

/** What is asked, for which pipeline. */
export interface Question {
  uses: string;
  /** As the source is to get it; it is checked by its schema. */
  config: unknown;
  /** Milliseconds for the answer. */
  timeout: number;
  asker: Asker;
  watch?: WatchedCondition;
}

/** The pipeline that something is asked for, and what may be reached for it. */
export interface Asker {
  pipeline: PipelineIdentity;
  entity: Record<string, unknown>;
  reachedBy: ReachedBy;
  /** That a gate decides on. */
  candidate?: Freight;
}

/** What there is to know of a pipeline to ask something for it. */
export type AskingPipeline = Pick<
  PipelineSnapshot,
  'pipelineId' | 'pipeline' | 'entityRef' | 'entity'
>;

export function askerOf(snapshot: AskingPipeline): Asker {
  const reachedBy = stagesOf(snapshot);
  return { pipeline: reachedBy.pipeline, entity: snapshot.entity, reachedBy };
}

/**
 * Asks a condition source once, within its time and within what the pipeline's
 * entity is granted. Whatever goes wrong is an error in words, and never thrown.
 * Neither holds credentials.
 */
export async function askSource(
  context: AskContext,
  { uses, config, timeout, asker, watch }: Question,
): Promise<{ report: ConditionReport } | { error: string }> {
  const source = context.source(uses);
  if (!source) {
    return {
      error: `No installed module provides the condition source ${uses}.`,
    };
  }
  const mask = new Mask([]);
  const probe = (signal: AbortSignal) =>
    source.probe({
      config: checked(source, config),
      pipeline: asker.pipeline,
      entity: asker.entity,
      candidate: asker.candidate,
      signal,
      watch,
      ...masking(
        mask,
        context.outboundFor(asker.entity, { for: asker.reachedBy }),
        context.logger,
      ),
    });
  try {
    const late = `There was no answer within ${timeout} ms.`;
    const said = await inTime(timeout, late, probe);
    // As JSON first, which refuses what contains itself.
    const report = mask
      .sparingWords()
      .json<ConditionReport | null>(JSON.parse(JSON.stringify(said ?? null)));
    return typeof report?.status === 'string'
      ? {
          report: {
            ...report,
            ...words(mask.json({ ...report, response: undefined })),
            left:
              report.left === undefined
                ? undefined
                : parseLeft(report.left, uses),
          },
        }
      : { error: `The condition source ${uses} returned no status.` };
  } catch (error) {
    return { error: withoutMarks(mask.error(error).message) };
  }
}

/** What is kept of anything that was said, in characters. */
const MAX_WORDS = 2_000;

function words({
  status,
  reason,
  message,
  url,
}: ConditionReport): Omit<ConditionReport, 'left' | 'response'> {
  return {
    status: kept(status),
    ...(reason !== undefined && { reason: kept(reason) }),
    ...(message !== undefined && { message: kept(withoutMarks(message)) }),
    ...(url !== undefined && { url: kept(url) }),
  };
}

/** No database keeps a NUL character in a text. */
function kept(text: string): string {
  return String(text).replaceAll('\0', '').slice(0, MAX_WORDS);
}

/** @throws Error that names the field */
function checked(source: ConditionSource, config: unknown): unknown {
  const result = source.schema.safeParse(config);
  if (!result.success) {
    const wrong = result.error.issues
      .map(({ path, message }) =>
        path.length > 0 ? `${path.join('.')}: ${message}` : message,
      )
      .join('; ');
    throw new Error(
      `The condition source ${source.uses} cannot use this configuration: ${wrong}`,
    );
  }
  return result.data;
}
