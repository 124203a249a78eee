import { useId, useRef } from 'react';
import { GraphEdge } from '../board/layers';
import { useEdgePaths } from './useEdgePaths';
import styles from './StageGraph.module.css';

/**
 * Arrows between the cards in the parent element. It owns their measured
 * positions, so that measuring does not render the cards again.
 */
export function Edges(props: { edges: GraphEdge[]; scale: number }) {
  const arrow = useId();
  const svg = useRef<SVGSVGElement>(null);
  const paths = useEdgePaths(svg, props.edges, props.scale);
  return (
    <svg ref={svg} aria-hidden className={styles.edges}>
      <defs>
        <marker
          id={arrow}
          viewBox="0 0 8 8"
          refX="8"
          refY="4"
          markerWidth="6"
          markerHeight="6"
          orient="auto"
        >
          <path className={styles.arrow} d="M 0 0 L 8 4 L 0 8 z" />
        </marker>
      </defs>
      {paths.map(edge => (
        <path
          key={`${edge.from} ${edge.to}`}
          d={edge.path}
          markerEnd={`url(#${arrow})`}
        />
      ))}
    </svg>
  );
}
