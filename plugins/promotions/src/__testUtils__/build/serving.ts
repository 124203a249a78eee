import {
  BoardStage,
  Condition,
  TargetState,
} from '@promotions/backstage-plugin-promotions-common';
import { Serving } from '../../model/serving';
import { makeCondition } from './stage';
import { ago } from './time';

export type Workload = NonNullable<Condition['workloads']>[number];

export const imagesOf = (tag: string) => [
  `ghcr.io/stefanprodan/podinfo:${tag}`,
];

/** A settled stage whose pods are unknown, and whose headline was given to it. */
export function makeServing(
  freight: string[],
  changes: Partial<Serving> = {},
): Serving {
  const given = { freight, value: changes.value };
  return {
    freight,
    source: 'given',
    agreement: 'settled',
    given,
    facts: [{ origin: 'app', agreement: 'settled', given }],
    ...changes,
  };
}

export interface TargetWithWorkload {
  /** The image tag of its Deployment, which is rolled out by default. */
  tag: string;
  report: Partial<TargetState>;
  workload?: Partial<Workload>;
  health?: Partial<Condition>;
}

/** Targets of prod that each have one visible Deployment, from which the page derives `serving`. */
export function makeTargets(
  targets: Record<string, TargetWithWorkload>,
): Pick<BoardStage, 'targets' | 'conditions'> {
  const all = Object.entries(targets);
  return {
    targets: all.map(([name, { report }]) => ({
      name,
      labels: {},
      state: {
        stage: 'prod',
        target: name,
        revision: 'd3adb33fcafe',
        phase: 'Succeeded',
        drift: false,
        at: ago(18),
        receivedAt: ago(18),
        ...report,
      },
    })),
    conditions: all.map(([target, { tag, workload, health }]) =>
      makeCondition('prod', 'Healthy', {
        target,
        workloads: [
          {
            owner: target,
            kind: 'Deployment',
            name: 'web',
            images: imagesOf(tag),
            state: 'rolledOut',
            ...workload,
          },
        ],
        ...health,
      }),
    ),
  };
}
