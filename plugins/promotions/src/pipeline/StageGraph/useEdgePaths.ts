import { RefObject, useLayoutEffect, useState } from 'react';
import { countBy } from './countBy';
import { edgePath, GraphEdge, trunkPath } from '../board/layers';

/** Edges attach to cards at the height of their title. */
const TITLE_OFFSET_PX = 28;
/** More curves at one card become unreadable. */
const MAX_CURVES = 4;

export interface EdgePath extends GraphEdge {
  path: string;
}

/**
 * Computes the edge paths between stage cards and updates them on layout
 * changes. Cards are found by their `data-stage` attribute within the
 * parent of `svg`.
 */
export function useEdgePaths(
  svg: RefObject<SVGElement>,
  edges: GraphEdge[],
  /** Zoom factor of the graph. */
  scale: number,
): EdgePath[] {
  const [paths, setPaths] = useState<EdgePath[]>([]);
  const edgesKey = JSON.stringify(edges);
  useLayoutEffect(() => {
    const element = svg.current?.parentElement;
    if (!element) {
      return undefined;
    }
    const cards = new Map(
      [...element.querySelectorAll<HTMLElement>('[data-stage]')].map(card => [
        card.dataset.stage!,
        card,
      ]),
    );
    const all: GraphEdge[] = JSON.parse(edgesKey);
    const leaving = new Map(countBy(all, ({ from }) => from));
    const arriving = new Map(countBy(all, ({ to }) => to));
    const measure = () => {
      const origin = element.getBoundingClientRect();
      const next = all.flatMap(edge => {
        const from = cards.get(edge.from)?.getBoundingClientRect();
        const to = cards.get(edge.to)?.getBoundingClientRect();
        const degree = Math.max(
          leaving.get(edge.from)!,
          arriving.get(edge.to)!,
        );
        const draw = degree > MAX_CURVES ? trunkPath : edgePath;
        return from && to
          ? {
              ...edge,
              path: draw(
                {
                  x: (from.right - origin.left) / scale,
                  y: (from.top - origin.top) / scale + TITLE_OFFSET_PX,
                },
                {
                  x: (to.left - origin.left) / scale,
                  y: (to.top - origin.top) / scale + TITLE_OFFSET_PX,
                },
              ),
            }
          : [];
      });
      setPaths(previous =>
        JSON.stringify(previous) === JSON.stringify(next) ? previous : next,
      );
    };
    measure();
    if (typeof ResizeObserver === 'undefined') {
      return undefined;
    }
    const observer = new ResizeObserver(measure);
    observer.observe(element);
    cards.forEach(card => observer.observe(card));
    return () => observer.disconnect();
  }, [svg, edgesKey, scale]);
  return paths;
}
