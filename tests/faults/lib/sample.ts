import { hash } from 'node:crypto';

/**
 * Chooses cases by a seed. Whether a case is chosen depends on its name and not
 * on its position, because the list of fault points varies a little between runs.
 */
export function sample<T extends { name: string }>(
  cases: T[],
  count: number,
  seed: string,
): T[] {
  const rank = ({ name }: T) => hash('sha256', `${seed} ${name}`);
  return [...cases]
    .sort((a, b) => rank(a).localeCompare(rank(b)))
    .slice(0, count);
}
