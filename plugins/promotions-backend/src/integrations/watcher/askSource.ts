import { LoggerService } from '@backstage/backend-plugin-api';
import {
  fieldsWithSecrets,
  renderTemplate,
  secretFieldRefusal,
  templateSecrets,
  withoutMarks,
} from '@promotions/backstage-plugin-promotions-common/engine';
import {
  ConditionReport,
  ConditionSource,
  SourceContext,
  WatchedCondition,
} from '@promotions/backstage-plugin-promotions-node';
import { Mask } from '../../execution/secrets/Mask';
import { parseLeft } from '../../execution/stepContext/reports';
import { Outbounds, ReachedBy } from '../../outbound';
import { PipelineIdentity } from '../../outbound/environments/Environments';
import { inTime } from '../../lib/inTime';
import { secretSafeFetch } from '../../lib/secretSafeFetch';
import { masking } from './masking';

export interface AskContext {
  source(uses: string): ConditionSource | undefined;
  outboundFor: Outbounds['outboundFor'];
  secretsFor: Outbounds['secretsFor'];
  logger: LoggerService;
}

export interface Question {
  uses: string;
  /** Validated with the schema of the source, after rendering. */
  config: unknown;
  /** For `${{ }}` in `config`, besides `secrets`. If absent, it is not rendered. */
  variables?: Record<string, unknown>;
  /** In milliseconds. */
  timeout: number;
  asker: Asker;
  watch?: WatchedCondition;
}

/** The pipeline on whose behalf a source is queried. */
export interface Asker
  extends Pick<
    SourceContext<unknown>,
    'stage' | 'target' | 'freight' | 'candidate'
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
export async function askSource(
  context: AskContext,
  question: Question,
): Promise<{ report: ConditionReport } | { error: string }> {
  const { uses, timeout, asker, watch } = question;
  const source = context.source(uses);
  if (!source) {
    return {
      error: `Unknown condition source ${uses}. Install the module that provides it.`,
    };
  }
  const mask = new Mask([]);
  const { reachedBy, ...subject } = asker;
  const probe = async (signal: AbortSignal) => {
    const { config, secrets } = await renderConfig(
      context,
      question,
      source,
      mask,
    );
    // Excludes credentials that are added to the mask later: a source may need
    // those.
    const named = new Mask(secrets).sparingWords();
    const outbound = context.outboundFor(asker.entity, { for: reachedBy });
    const fetch = secretSafeFetch(outbound, value => named.json(value));
    return source.probe({
      ...subject,
      config: checked(source, config),
      signal,
      watch,
      ...masking(mask, { ...outbound, fetch }, context.logger),
    });
  };
  try {
    const late = `Timed out after ${timeout} ms.`;
    const said = await inTime(timeout, late, probe);
    // Serialize first, which rejects circular references.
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

/**
 * Renders `${{ }}`, and adds the secrets that it names to the mask.
 *
 * @throws Error if a secret is not granted or not accepted, or an expression fails
 */
async function renderConfig(
  { secretsFor }: AskContext,
  { config, variables, asker }: Question,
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
    const granted = await secretsFor(asker.entity, asker.reachedBy);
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

/** Also removes NUL characters, which databases reject in text. */
function kept(text: string): string {
  return String(text).replaceAll('\0', '').slice(0, MAX_WORDS);
}

/** @throws Error that names the invalid field */
function checked(source: ConditionSource, config: unknown): unknown {
  const result = source.schema.safeParse(config);
  if (!result.success) {
    const wrong = result.error.issues
      .map(({ path, message }) =>
        path.length > 0 ? `${path.join('.')}: ${message}` : message,
      )
      .join('; ');
    throw new Error(
      `Invalid config for condition source ${source.uses}: ${wrong}`,
    );
  }
  return result.data;
}
