import {
  ExpressionError,
  fieldsWithSecrets,
  secretFieldRefusal,
  stepSecrets,
  StepWork,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { StepRunner } from '@promotions/backstage-plugin-promotions-node';
import { createHash } from 'node:crypto';
import {
  conditionReadsSecretOutput,
  fieldsWithSecretOutputs,
} from '../../planner/steps/secretOutputs';
import { decideStart, StartDecision } from '../../planner/steps/condition';
import { RenderError } from '../RenderError';
import { Mask } from '../secrets/Mask';
import { WorkSession } from '../session/session';
import { OutputSealer } from '../secrets/OutputSealer';
import { HIDDEN } from '../secrets/SecretFlow';
import { definitionOf, Work } from '../../engine/work/work';
import { StepSecrets } from '../secrets/StepSecrets';

/**
 * Resolves the secrets of a step, as they are granted now. Those of the other
 * steps are masked as well.
 *
 * @throws ExpressionError if the step transforms a secret; RenderError if one
 * is not granted, or is in a field that accepts none
 */
export async function secretsOf(
  session: WorkSession,
  index: number,
  runner: StepRunner,
): Promise<StepSecrets> {
  const definition = definitionOf(session, index);
  const names = stepSecrets(definition);
  const derived = fieldsWithSecretOutputs(session, index);
  const fields = [...new Set([...fieldsWithSecrets(definition), ...derived])];
  for (const field of fields) {
    const refusal = secretFieldRefusal(runner, field);
    if (refusal !== undefined) {
      throw new RenderError(
        derived.includes(field)
          ? `${refusal} It uses an output that was computed from a secret, or read from a file that contains one.`
          : refusal,
      );
    }
  }
  const { granted, refusal, sealer } = await grantedSecrets(session);
  const values = [...names].map(name => {
    const value = granted.get(name);
    if (value === undefined) {
      throw new RenderError(
        refusal(name) ?? `The secret ${name} is not granted.`,
      );
    }
    return [name, value];
  });
  const readsOutputs = derived.length > 0;
  const outputs = readsOutputs
    ? session.steps.flatMap(step => textsIn(sealer.secretOutputs(step)))
    : [];
  return {
    values: Object.fromEntries(values),
    fingerprint: createHash('sha256')
      .update(JSON.stringify([session.ref.id, ...[...granted].sort()]))
      .digest('base64'),
    fields,
    readsOutputs,
    work: readsOutputs ? withOpenOutputs(session, sealer) : session,
    mask: new Mask([...session.masked, ...outputs]),
    sealer,
  };
}

/** Evaluates the `if` of a step, which may read secret outputs. */
export async function decideStartWithSecrets(
  session: WorkSession,
  index: number,
): Promise<StartDecision> {
  if (!conditionReadsSecretOutput(session, index)) {
    return decideStart(session, index);
  }
  const { sealer } = await grantedSecrets(session);
  const decision = decideStart(withOpenOutputs(session, sealer), index);
  return !decision.start && decision.state === 'Errored'
    ? { ...decision, message: `The condition is not valid. ${HIDDEN}` }
    : decision;
}

/** The granted secrets among those that any step of the work names. */
async function grantedSecrets(session: WorkSession) {
  const names = secretNames(session);
  const all =
    names.length > 0
      ? await session.host.secrets(session.task?.readOnly)
      : undefined;
  const granted = new Map(
    [...(all?.values ?? [])].filter(([name]) => names.includes(name)),
  );
  granted.forEach(value => session.masked.add(value));
  return {
    granted,
    refusal: (name: string) => all?.refusal(name),
    sealer: new OutputSealer(session.ref.id, granted),
  };
}

function withOpenOutputs(work: StepWork, sealer: OutputSealer): StepWork {
  return { ...work, steps: work.steps.map(step => sealer.open(step)) };
}

function textsIn(value: unknown): string[] {
  if (typeof value === 'object' && value !== null) {
    return Object.values(value).flatMap(textsIn);
  }
  return typeof value === 'string' ? [value] : [];
}

/** Returns the names of the secrets that the steps of the work use. */
export function secretNames(work: Work): string[] {
  return work.steps.flatMap(step => namedBy(work, step.index));
}

/** A step that cannot be rendered is never given a secret. */
function namedBy(work: Work, index: number): string[] {
  try {
    return [...stepSecrets(definitionOf(work, index))];
  } catch (error) {
    if (error instanceof ExpressionError) {
      return [];
    }
    throw error;
  }
}
