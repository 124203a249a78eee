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
      `The stages form a cycle: ${formatCycle(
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
  const visited = new Set<string>();
  return order.flatMap(start => {
    const found = visited.has(start)
      ? undefined
      : findCycle(start, edges, visited);
    return found ? [rotateToFirst(found, order)] : [];
  });
}

/** Formats a cycle as `a → b → a`. */
export function formatCycle(cycle: Edge[]): string {
  const names = cycle.map(edge => edge.from);
  return [...names, names[0]].join(' → ');
}

/** Rotates a cycle to start at the node that comes first in `order`. */
function rotateToFirst(cycle: Edge[], order: string[]): Edge[] {
  const indexes = cycle.map(edge => order.indexOf(edge.from));
  const first = indexes.indexOf(Math.min(...indexes));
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
          const outgoing = edges.get(from) ?? [];
          outgoing.push({ from, to, path: upstream.path });
          edges.set(from, outgoing);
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
  visited: Set<string>,
): Edge[] | undefined {
  const stack: Array<{ name: string; next: number }> = [
    { name: start, next: 0 },
  ];
  const pathEdges: Edge[] = [];
  let found: Edge[] | undefined;
  while (stack.length > 0) {
    const top = stack[stack.length - 1];
    const edge = edges.get(top.name)?.[top.next++];
    if (!edge) {
      visited.add(top.name);
      stack.pop();
      pathEdges.pop();
      continue;
    }
    const at = stack.findIndex(step => step.name === edge.to);
    if (at >= 0) {
      found = found ?? [...pathEdges.slice(at), edge];
    } else if (!visited.has(edge.to)) {
      stack.push({ name: edge.to, next: 0 });
      pathEdges.push(edge);
    }
  }
  return found;
}
