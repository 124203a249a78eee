import { PARAMETERS } from './secrets';
import { templateExpressions, templateSecrets } from './template';
import { memberNames } from './uses';
import { StepBundle, StepDefinition } from '../model';

/** Secret names by the parameter that contains them. */
export type SecretParameters = ReadonlyMap<string, ReadonlySet<string>>;

/**
 * Returns the names of the secrets that a step receives, directly in `with` or
 * through bundle parameters.
 *
 * Like a secret, a parameter that contains one can only be passed on unchanged.
 *
 * @throws ExpressionError if an expression transforms one.
 */
export function stepSecrets(
  step: Pick<StepDefinition, 'with' | 'bundle'>,
): Set<string> {
  return secretsWithin({ with: step.with }, secretParameters(step.bundle));
}

/**
 * The keys of a step's `with` that contain a secret.
 *
 * @throws ExpressionError if an expression transforms one
 */
export function fieldsWithSecrets(
  step: Pick<StepDefinition, 'with' | 'bundle'>,
): string[] {
  const secretParams = secretParameters(step.bundle);
  return Object.entries(step.with)
    .filter(([, value]) => secretsWithin(value, secretParams).size > 0)
    .map(([field]) => field);
}

/** Why a field of a step or source cannot contain a secret, if it cannot. */
export function secretFieldRefusal(
  { secretFields }: { secretFields?: string[] },
  field: string,
): string | undefined {
  if (!secretFields || secretFields.includes(field)) {
    return undefined;
  }
  const accepted = secretFields.map(name => `\`${name}\``).join(', ');
  return `\`${field}\` cannot contain a secret, because it could be shown or published. ${
    accepted
      ? `Secrets are accepted only in ${accepted}.`
      : 'Remove it: this step accepts none.'
  }`;
}

/**
 * The names of the secrets that a value refers to.
 *
 * @param secretParams - The secrets in the `parameters` that it can use.
 */
function secretsWithin(
  value: unknown,
  secretParams: SecretParameters,
): Set<string> {
  const names = templateSecrets(value, secretParams.keys());
  for (const { expression } of templateExpressions(value)) {
    for (const name of memberNames(expression, PARAMETERS)) {
      secretParams.get(name)?.forEach(secret => names.add(secret));
    }
  }
  return names;
}

/** The parameters of a bundle that contain secrets. */
export function secretParameters(
  bundle: StepBundle | undefined,
): SecretParameters {
  const outer: SecretParameters = bundle?.parent
    ? secretParameters(bundle.parent)
    : new Map();
  return new Map(
    Object.entries(bundle?.parameters ?? {})
      .map(
        ([name, value]) =>
          [name, secretsWithin({ [name]: value }, outer)] as const,
      )
      .filter(([, secrets]) => secrets.size > 0),
  );
}
