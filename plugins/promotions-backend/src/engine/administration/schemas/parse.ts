import {
  apiLimits,
  DocumentError,
  Freeze,
  FreezeScope,
  parseDuration,
  Policy,
} from '@promotions/backstage-plugin-promotions-common';
import {
  freezeSelectionInputSchema,
  NAME_HELP,
  NAME_PATTERN,
  parseGates,
  ParseGatesOptions,
  parseTimeWindows,
  ROLLBACK_TRIGGERS,
  entityPredicate as entities,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { z } from 'zod';

export type PolicyFields = Pick<
  Policy,
  | 'name'
  | 'description'
  | 'entities'
  | 'stages'
  | 'labels'
  | 'environments'
  | 'autoPromotion'
  | 'maxAutoChange'
  | 'allowIdleUpstream'
  | 'allowUnwatchedUpstream'
  | 'autoRollback'
  | 'rollbackOn'
  | 'rollbackGracePeriod'
  | 'overwriteOutsideChanges'
  | 'gates'
>;

export type FreezeFields = Pick<
  Freeze,
  | 'name'
  | 'title'
  | 'reason'
  | 'entities'
  | 'stages'
  | 'labels'
  | 'environments'
  | 'selection'
  | 'windows'
>;

/** The parsed value, or errors with a path and no line number. */
export type Parsed<T> =
  | { value: T; problems?: undefined }
  | { problems: DocumentError[]; value?: undefined };

/**
 * Requirement IDs are `freeze/<name>` for freezes and `<policy>/<gate>` for
 * policies.
 */
const RESERVED_NAME = 'freeze';

const environmentName = z.string().regex(NAME_PATTERN, NAME_HELP);

const scope = {
  name: z.string().regex(NAME_PATTERN, NAME_HELP),
  entities,
  stages: z
    .array(z.string().min(1).max(200))
    .min(1, 'must name at least one stage. Omit it to select all stages')
    .max(100)
    .default(['*']),
  labels: z.record(z.string(), z.string()).default({}),
  environments: z.array(environmentName).min(1).max(100).optional(),
};

const MAX_GRACE_PERIOD_MS = 24 * 60 * 60_000;

/** The API returns milliseconds, so a number is accepted too. */
const gracePeriod = z
  .union([z.number(), z.string()])
  .transform((value, context) => {
    try {
      return typeof value === 'number' ? value : parseDuration(value);
    } catch (error) {
      context.addIssue({ code: 'custom', message: (error as Error).message });
      return z.NEVER;
    }
  })
  .refine(ms => ms >= 0 && ms <= MAX_GRACE_PERIOD_MS, {
    error: 'must be between 0s and 24h',
  })
  .refine(ms => ms === 0 || (ms >= 1000 && Number.isInteger(ms)), {
    error: 'must be 0s or at least 1s. Add a unit, as in 30s or 5m',
  });

const TRIGGER_NAMES = ROLLBACK_TRIGGERS.join(', ');

const rollbackOn = z
  .array(z.enum(ROLLBACK_TRIGGERS, `must be one of ${TRIGGER_NAMES}`), {
    error: `must be a list of any of ${TRIGGER_NAMES}`,
  })
  .min(1, 'must name at least one kind of failure. Omit it to select all');

const policySchema = z
  .strictObject({
    ...scope,
    description: z.string().max(1000).optional(),
    autoPromotion: z.boolean().optional(),
    maxAutoChange: z.enum(['patch', 'minor']).optional(),
    allowIdleUpstream: z.boolean().optional(),
    allowUnwatchedUpstream: z.boolean().optional(),
    autoRollback: z.boolean().optional(),
    rollbackOn: rollbackOn.optional(),
    rollbackGracePeriod: gracePeriod.optional(),
    overwriteOutsideChanges: z.boolean().optional(),
    gates: z.unknown().optional(),
  })
  .superRefine((policy, context) => {
    const { name, autoPromotion, autoRollback, gates } = policy;
    for (const key of ['rollbackOn', 'rollbackGracePeriod'] as const) {
      if (policy[key] !== undefined && autoRollback === undefined) {
        context.addIssue({
          code: 'custom',
          path: [key],
          message: 'has no effect without autoRollback in the same policy',
        });
      }
    }
    if (policy.maxAutoChange !== undefined && !autoPromotion) {
      context.addIssue({
        code: 'custom',
        path: ['maxAutoChange'],
        message: 'has no effect without autoPromotion: true in the same policy',
      });
    }
    // Unlike `maxAutoChange`, these keys are also accepted with `autoPromotion: false`.
    for (const key of [
      'allowIdleUpstream',
      'allowUnwatchedUpstream',
    ] as const) {
      if (policy[key] && autoPromotion === undefined) {
        context.addIssue({
          code: 'custom',
          path: [key],
          message: 'has no effect without autoPromotion in the same policy',
        });
      }
    }
    if (policy.overwriteOutsideChanges && !autoPromotion && !autoRollback) {
      context.addIssue({
        code: 'custom',
        path: ['overwriteOutsideChanges'],
        message:
          'has no effect without autoPromotion: true or autoRollback: true in the same policy',
      });
    }
    if (name === RESERVED_NAME) {
      context.addIssue({
        code: 'custom',
        path: ['name'],
        message: `${RESERVED_NAME} is a reserved name. Use another name`,
      });
    }
    if (
      autoPromotion === undefined &&
      autoRollback === undefined &&
      (gates === undefined || (Array.isArray(gates) && gates.length === 0))
    ) {
      context.addIssue({
        code: 'custom',
        message:
          'must set at least one of `autoPromotion`, `autoRollback` and `gates`',
      });
    }
  });

const freezeSchema = z.strictObject({
  ...scope,
  // Stage names have no capitals, commas or spaces, so `Prod, QA` is corrected to `prod` and
  // `qa`. Policies only get a warning, because a correction could enable automatic promotion.
  stages: scope.stages.transform(patterns => {
    const names = patterns
      .join(',')
      .toLowerCase()
      .match(/[^\s,]+/g);
    return names ? [...new Set(names)] : patterns;
  }),
  title: z.string().trim().min(1).max(apiLimits.title).optional(),
  reason: z
    .string()
    .max(1000)
    .refine(text => text.trim() !== '', 'must not be blank'),
  selection: freezeSelectionInputSchema.optional(),
  windows: z.unknown(),
});

const freezeScopeSchema = freezeSchema.omit({
  name: true,
  title: true,
  reason: true,
  windows: true,
});

const policyScopeSchema = z.strictObject(scope).omit({ name: true });

/** @param options - `path` is the prefix for the paths of errors */
export function parsePolicy(
  value: unknown,
  options: Pick<ParseGatesOptions, 'registry'> & { path?: string },
): Parsed<PolicyFields> {
  const { registry, path = '' } = options;
  const fields = policySchema.safeParse(value);
  const { gates, errors } = parseGates(fieldOf(value, 'gates'), {
    registry,
    path: childPath(path, 'gates'),
  });
  return fields.success && gates
    ? { value: { ...fields.data, gates } }
    : { problems: [...errorsOf(path, fields.error), ...(errors ?? [])] };
}

/** @param path - prefix for the paths of errors */
export function parseFreeze(value: unknown, path = ''): Parsed<FreezeFields> {
  const fields = freezeSchema.safeParse(value);
  const { windows, errors } = parseTimeWindows(
    fieldOf(value, 'windows') ?? [],
    childPath(path, 'windows'),
  );
  return fields.success && windows
    ? { value: { ...fields.data, windows } }
    : { problems: [...errorsOf(path, fields.error), ...(errors ?? [])] };
}

/**
 * Parses only the scope of a freeze, in the same way as {@link parseFreeze}.
 */
export function parseFreezeScope(value: unknown): Parsed<FreezeScope> {
  const { data, error } = freezeScopeSchema.safeParse(value);
  return data ? { value: data } : { problems: errorsOf('', error) };
}

/**
 * Parses only the scope of a policy, in the same way as {@link parsePolicy}.
 */
export function parsePolicyScope(value: unknown): Parsed<FreezeScope> {
  const { data, error } = policyScopeSchema.safeParse(value);
  return data ? { value: data } : { problems: errorsOf('', error) };
}

/** Converts Zod issues to document errors, with paths prefixed by `path`. */
export function errorsOf(path: string, error?: z.ZodError): DocumentError[] {
  return (error?.issues ?? []).map(issue => ({
    path: issue.path.reduce<string>(
      (joined, part) => childPath(joined, part),
      path,
    ),
    line: 0,
    column: 0,
    message: issue.message,
  }));
}

/** Formats an error as `path: message`. */
export function formatError({ path, message }: DocumentError): string {
  return path ? `${path}: ${message}` : message;
}

function childPath(path: string, part: PropertyKey): string {
  if (typeof part === 'number') {
    return `${path}[${part}]`;
  }
  return path ? `${path}.${String(part)}` : String(part);
}

function fieldOf(value: unknown, key: string): unknown {
  return typeof value === 'object' && value !== null
    ? (value as Record<string, unknown>)[key]
    : undefined;
}
