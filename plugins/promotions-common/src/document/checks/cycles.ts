import { Cursor } from '../Cursor';
import { Path } from '../path';
import { Report } from '../Report';

/** A dependency, and the path that declares it. */
export interface Edge {
  from: string;
  to: string;
  path: Path;
}

/** Checks that the stage graph has no cycles. */
export function checkCycles(spec: Cursor, report: Report) {
  const order = spec
    .get('stages')
    .items()
    .flatMap(stage => stage.get('name').text ?? []);
  for (const cycle of findCycles(order, readEdges(spec))) {
    report.add(
      cycle[0].path,
      `The stages form a cycle: ${wayAlong(
        cycle,
      )}. Remove one of these requests.`,
    );
  }
}

/** Finds cycles, each starting at the node that comes first in `order`. */
export function findCycles(
  order: string[],
  edges: ReadonlyMap<string, Edge[]>,
): Edge[][] {
  const done = new Set<string>();
  return order.flatMap(start => {
    const found = done.has(start) ? undefined : findCycle(start, edges, done);
    return found ? [fromFirst(found, order)] : [];
  });
}

/** Formats a cycle as `a → b → a`. */
export function wayAlong(cycle: Edge[]): string {
  const names = cycle.map(edge => edge.from);
  return [...names, names[0]].join(' → ');
}

/** Rotates a cycle to start at the node that comes first in `order`. */
function fromFirst(cycle: Edge[], order: string[]): Edge[] {
  const places = cycle.map(edge => order.indexOf(edge.from));
  const first = places.indexOf(Math.min(...places));
  return [...cycle.slice(first), ...cycle.slice(0, first)];
}

/** Edges point from an upstream stage to its downstream stages. */
function readEdges(spec: Cursor): Map<string, Edge[]> {
  const edges = new Map<string, Edge[]>();
  for (const stage of spec.get('stages').items()) {
    const to = stage.get('name').text;
    for (const request of stage.get('freight').items()) {
      for (const upstream of request.get('sources').get('stages').items()) {
        const from = upstream.text;
        if (from !== undefined && to !== undefined && from !== to) {
          const leaving = edges.get(from) ?? [];
          leaving.push({ from, to, path: upstream.path });
          edges.set(from, leaving);
        }
      }
    }
  }
  return edges;
}

/** Iterative depth-first search. The first back edge closes the cycle. */
function findCycle(
  start: string,
  edges: ReadonlyMap<string, Edge[]>,
  done: Set<string>,
): Edge[] | undefined {
  const way: Array<{ name: string; next: number }> = [{ name: start, next: 0 }];
  const taken: Edge[] = [];
  let found: Edge[] | undefined;
  while (way.length > 0) {
    const top = way[way.length - 1];
    const edge = edges.get(top.name)?.[top.next++];
    if (!edge) {
      done.add(top.name);
      way.pop();
      taken.pop();
      continue;
    }
    const at = way.findIndex(step => step.name === edge.to);
    if (at >= 0) {
      found = found ?? [...taken.slice(at), edge];
    } else if (!done.has(edge.to)) {
      way.push({ name: edge.to, next: 0 });
      taken.push(edge);
    }
  }
  return found;
}
