/** A stage that a train may release, or that only passes the order on. */
export interface WaveNode {
  id: string;
  /** IDs of the nodes that go first. */
  after: string[];
  isMember: boolean;
}

/**
 * Returns the wave of each member, counted from 1. Dependencies go first, also through
 * nodes that are no members. Nodes that depend on each other share a wave.
 */
export function assignWaves(nodes: WaveNode[]): Map<string, number> {
  const byId = new Map(nodes.map(it => [it.id, it]));
  const members = nodes.filter(it => it.isMember);
  const reached = new Map(
    members.map(({ id, after }) => {
      const all = new Set(after);
      // Iterating over a set includes what is added meanwhile.
      all.forEach(it => byId.get(it)?.after.forEach(next => all.add(next)));
      return [id, all];
    }),
  );
  const reaches = (from: string, to: string) => reached.get(from)!.has(to);
  const waves = new Map<string, number>();
  const findWave = (id: string): number => {
    if (!waves.has(id)) {
      const earlier = members.filter(
        it => reaches(id, it.id) && !reaches(it.id, id),
      );
      waves.set(id, 1 + Math.max(0, ...earlier.map(it => findWave(it.id))));
    }
    return waves.get(id)!;
  };
  return new Map(members.map(({ id }) => [id, findWave(id)]));
}

/** Returns a function that numbers the given waves from 1, without gaps. */
export function renumberWaves(waves: number[]): (wave: number) => number {
  const sorted = [...new Set(waves)].sort((a, b) => a - b);
  return wave => sorted.indexOf(wave) + 1;
}

/** Orders by wave. Whatever has none comes last. */
export function compareWaves(
  a?: { wave?: number },
  b?: { wave?: number },
): number {
  return (a?.wave ?? Infinity) - (b?.wave ?? Infinity) || 0;
}
