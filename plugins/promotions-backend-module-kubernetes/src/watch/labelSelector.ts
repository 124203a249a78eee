import { z } from 'zod';

const REQUIREMENT = /^\s*([\w./-]+)\s*(!=|==?)\s*([\w.-]+)\s*$/;

/** The equality-based label selectors of Kubernetes. */
export const labelSelector = z
  .string()
  .max(1000)
  .refine(
    selector => selector.split(',').every(part => REQUIREMENT.test(part)),
    'must be a label selector such as app=shop,tier!=test',
  );

export function matchesLabels(
  selector: string,
  labels: Record<string, string> = {},
): boolean {
  return selector.split(',').every(part => {
    const [, key, operator, value] = REQUIREMENT.exec(part) ?? [];
    return (labels[key] === value) !== (operator === '!=');
  });
}
