import { LoggerService } from '@backstage/backend-plugin-api';
import {
  conditionFields,
  fieldsWithSecrets,
  MAX_APPLIED_CHANGES,
  renderTemplate,
  secretFieldRefusal,
  templateSecrets,
  withoutBackticks,
} from '@promotions/backstage-plugin-promotions-common/internal';
import {
  ConditionReport,
  ConditionSource,
  SourceContext,
  WatchedCondition,
} from '@promotions/backstage-plugin-promotions-node';
import {
  diagnoseFailure,
  Diagnosis,
  hostFailureOf,
} from '@promotions/backstage-plugin-promotions-node/internal';
import { Mask } from '../../execution/secrets/Mask';
import { parseRevisions } from '../../execution/stepContext/reports';
import { Outbounds, ReachedBy } from '../../outbound';
import { PipelineIdentity } from '../../outbound/environments/Environments';
import { withTimeoutMessage } from '../../lib/timeout';
import { secretSafeFetch } from '../../lib/secretSafeFetch';
import { masking } from './masking';

export interface QueryContext {
  source(uses: string): ConditionSource | undefined;
  outboundFor: Outbounds['outboundFor'];
  secretsFor: Outbounds['secretsFor'];
  logger: LoggerService;
}

export interface SourceQuery {
  uses: string;
  /** Validated with the schema of the source, after rendering. */
  config: unknown;
  /** For `${{ }}` in `config`, besides `secrets`. If absent, it is not rendered. */
  variables?: Record<string, unknown>;
  /** In milliseconds. */
  timeout: number;
  requester: Requester;
  watch?: WatchedCondition;
}

/** The pipeline on whose behalf a source is queried. */
export interface Requester extends Pick<
  SourceContext<unknown>,
  | 'stage'
  | 'target'
  | 'freight'
  | 'candidate'
  | 'copies'
  | 'isGenerated'
  | 'isExternal'
> {
  pipeline: PipelineIdentity;
  entity: Record<string, unknown>;
  /** The stages whose grants and environments apply, also to secrets. */
  reachedBy: ReachedBy;
}

/**
 * Queries a condition source once, within the timeout and the grants of the
 * pipeline's entity. Returns errors instead of throwing them. Masks credentials
 * in both the report and the error.
 */
export async function querySource(
  context: QueryContext,
  query: SourceQuery,
): Promise<
  { report: ConditionReport } | { error: string; diagnosis?: Diagnosis }
> {
  const { uses, timeout, requester, watch } = query;
  const source = context.source(uses);
  if (!source) {
    return {
      error: `Unknown condition source ${uses}. Install the module that provides it.`,
    };
  }
  const mask = new Mask([]);
  const { reachedBy, ...subject } = requester;
  let started: { config: unknown; signal: AbortSignal } | undefined;
  const probe = async (signal: AbortSignal) => {
    const { config, secrets } = await renderConfig(
      context,
      query,
      source,
      mask,
    );
    // Excludes credentials that are added to the mask later: a source may need
    // those.
    const named = new Mask(secrets).ignoringShortPrefixes();
    const outbound = context.outboundFor(requester.entity, { for: reachedBy });
    const fetch = secretSafeFetch(outbound, value => named.json(value));
    started = { config: parseConfig(source, config), signal };
    return source.probe({
      ...subject,
      ...started,
      watch,
      ...masking(mask, { ...outbound, fetch }, context.logger),
    });
  };
  try {
    const timeoutMessage = `Timed out after ${timeout} ms.`;
    const rawReport = await withTimeoutMessage(timeout, timeoutMessage, probe);
    // Serialize first, which rejects circular references.
    const report = mask
      .ignoringShortPrefixes()
      .json<ConditionReport | null>(
        JSON.parse(JSON.stringify(rawReport ?? null)),
      );
    return typeof report?.status === 'string'
      ? {
          report: {
            ...report,
            ...textFields(mask.json({ ...report, response: undefined })),
            left:
              report.left === undefined
                ? undefined
                : parseRevisions(report.left, uses),
          },
        }
      : { error: `The condition source ${uses} returned no status.` };
  } catch (error) {
    const failure = started?.signal.aborted
      ? 'noResponse'
      : hostFailureOf(error);
    const diagnosis =
      started && diagnoseFailure(source, failure, started.config);
    return {
      error: withoutBackticks(mask.error(error).message),
      ...(diagnosis && { diagnosis: boundedDiagnosis(mask.json(diagnosis)) }),
    };
  }
}

/**
 * Renders `${{ }}`, and adds the secrets that it names to the mask.
 *
 * @throws Error if a secret is not granted or not accepted, or an expression fails
 */
async function renderConfig(
  { secretsFor }: QueryContext,
  { config, variables, requester }: SourceQuery,
  source: ConditionSource,
  mask: Mask,
): Promise<{ config: unknown; secrets: string[] }> {
  if (!variables) {
    return { config, secrets: [] };
  }
  for (const field of fieldsWithSecrets({ with: { ...(config as object) } })) {
    const refusal = secretFieldRefusal(source, field);
    if (refusal !== undefined) {
      throw new Error(refusal);
    }
  }
  const secrets = new Map<string, string>();
  for (const name of templateSecrets(config)) {
    const granted = await secretsFor(requester.entity, requester.reachedBy);
    const value = granted.values.get(name);
    if (value === undefined) {
      throw new Error(
        granted.refusal(name) ?? `The secret ${name} is not granted.`,
      );
    }
    mask.add(value);
    secrets.set(name, value);
  }
  return {
    config: renderTemplate(config, {
      ...variables,
      secrets: Object.fromEntries(secrets),
    }),
    secrets: [...secrets.values()],
  };
}

/** Maximum length of each stored text field, in characters. */
const MAX_TEXT_LENGTH = 2_000;
const MAX_NAME_LENGTH = 300;
const MAX_CANARIES = 100;
const MAX_WORKLOADS = 500;

function textFields({
  status,
  reason,
  message,
  url,
  diagnosis,
  workloads,
}: ConditionReport): Omit<ConditionReport, 'left' | 'response'> {
  return {
    status: sanitize(status),
    ...(reason !== undefined && { reason: sanitize(reason) }),
    ...(message !== undefined && {
      message: sanitize(withoutBackticks(message)),
    }),
    ...(url !== undefined && { url: sanitize(url) }),
    ...(diagnosis !== undefined && { diagnosis: boundedDiagnosis(diagnosis) }),
    ...(workloads !== undefined && {
      workloads: conditionFields.workloads
        .safeParse(workloads)
        .data?.slice(0, MAX_WORKLOADS),
    }),
  };
}

/** Drops a diagnosis that does not match the schema. */
function boundedDiagnosis(reported: unknown): Diagnosis | undefined {
  const { data } = conditionFields.diagnosis.safeParse(reported);
  const name = (text: string) => sanitize(text).slice(0, MAX_NAME_LENGTH);
  return (
    data && {
      ...data,
      ...(data.outage && { outage: name(data.outage) }),
      ...(data.changes && {
        changes: data.changes.slice(-MAX_APPLIED_CHANGES),
      }),
      ...(data.canaries && { canaries: data.canaries.slice(0, MAX_CANARIES) }),
    }
  );
}

/** Also removes NUL characters, which databases reject in text. */
function sanitize(text: string): string {
  return String(text).replaceAll('\0', '').slice(0, MAX_TEXT_LENGTH);
}

/** @throws Error that names the invalid field */
function parseConfig(source: ConditionSource, config: unknown): unknown {
  const result = source.schema.safeParse(config);
  if (!result.success) {
    const issues = result.error.issues
      .map(({ path, message }) =>
        path.length > 0 ? `${path.join('.')}: ${message}` : message,
      )
      .join('; ');
    throw new Error(
      `Invalid config for condition source ${source.uses}: ${issues}`,
    );
  }
  return result.data;
}
