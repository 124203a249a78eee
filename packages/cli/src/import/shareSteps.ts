import type {
  PipelineDocument,
  StageDocument,
} from '@promotions/backstage-plugin-promotions-common';
import { toName } from '../generate/names';

type Steps = NonNullable<NonNullable<StageDocument['promotion']>['steps']>;

const MIN_SHARED_STEPS = 3;
const STAGE_NAME = '${{ stage.name }}';

/**
 * Moves steps that several stages repeat into a bundle. Steps count as the same
 * if they differ only in the name of their stage.
 */
export function shareSteps({ spec }: PipelineDocument): void {
  for (const generalize of [(steps: Steps) => steps, withoutStageName]) {
    const groups = new Map<string, StageDocument[]>();
    for (const stage of spec.stages) {
      const steps = stage.promotion?.steps ?? [];
      // In a bundle, `failure()` and `status()` refer to other steps.
      if (steps.length >= MIN_SHARED_STEPS && !steps.some(usesStatus)) {
        const key = JSON.stringify(generalize(steps, stage.name));
        groups.set(key, [...(groups.get(key) ?? []), stage]);
      }
    }
    for (const [key, stages] of groups) {
      if (stages.length > 1 && !stages.some(readsOutputsLater)) {
        const name = toName('promote', Object.keys(spec.tasks ?? {}));
        spec.tasks = { ...spec.tasks, [name]: { steps: JSON.parse(key) } };
        for (const stage of stages) {
          stage.promotion = {
            ...stage.promotion,
            steps: [{ uses: `task:${name}` }],
          };
        }
      }
    }
  }
}

function usesStatus(step: Steps[number]): boolean {
  return /\b(always|failure|status)\(/.test(JSON.stringify(step));
}

/** Outside a bundle, the outputs of its steps have other names. */
function readsOutputsLater({ promotion, ...rest }: StageDocument): boolean {
  return /\boutputs[.[]/.test(JSON.stringify([promotion?.vars, rest]));
}

function withoutStageName(steps: Steps, name: string): Steps {
  // The first alternative matches whole `${{ }}` expressions, so that the name is not
  // replaced inside them.
  const word = new RegExp(
    `\\$\\{\\{.*?\\}\\}|(?<![\\w])${name}(?![\\w])`,
    'gs',
  );
  const replace = (_key: string, value: unknown) =>
    typeof value === 'string'
      ? value.replace(word, match => (match === name ? STAGE_NAME : match))
      : value;
  return steps.map(step =>
    // The `http` step has keys that are expressions without `${{ }}`.
    step.with && step.uses !== 'http'
      ? { ...step, with: JSON.parse(JSON.stringify(step.with, replace)) }
      : step,
  );
}
