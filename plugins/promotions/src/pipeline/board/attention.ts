import {
  Board,
  BoardStage,
  InboxItem,
} from '@promotions/backstage-plugin-promotions-common';
import {
  byUrgency,
  findingsOf,
  KnownFinding,
  needsAttention,
} from '@promotions/backstage-plugin-promotions-common/pages';
import { manualOffer } from './nextOffer';

/** The most urgent item that needs attention, in order of priority. */
export type Attention =
  | { kind: 'broken'; errors: number }
  | { kind: 'problem'; stage: string; finding: KnownFinding }
  | { kind: 'approve' | 'promote'; stage: string; freight: string }
  | { kind: 'none' };

/**
 * Finds the most urgent item of a board. `inbox` contains the user's pending
 * approvals across all pipelines.
 */
export function findAttention(
  { pipeline, stages }: Board,
  inbox: InboxItem[] = [],
): Attention {
  if (pipeline.document.state === 'Broken') {
    return { kind: 'broken', errors: pipeline.document.errors.length };
  }
  const items: Attention[] = [
    ...urgentFindings(stages).map(it => ({ kind: 'problem' as const, ...it })),
    ...stages.flatMap(({ name: stage }) =>
      inbox
        .filter(it => it.pipeline.id === pipeline.id && it.stage === stage)
        .map(it => ({
          kind: 'approve' as const,
          stage,
          freight: it.freight.id,
        })),
    ),
    ...stages.flatMap(stage => {
      const freight = manualOffer(stage);
      return freight
        ? { kind: 'promote' as const, stage: stage.name, freight }
        : [];
    }),
  ];
  return items[0] ?? { kind: 'none' };
}

/**
 * Returns each stage's first finding that needs attention, most urgent first.
 * Approvals are listed separately, for their approvers.
 */
export function urgentFindings(stages: BoardStage[]) {
  return stages
    .flatMap(stage =>
      findingsOf(stage)
        .filter(it => needsAttention(it) && it.needs !== 'approvers')
        .slice(0, 1)
        .map(finding => ({ stage: stage.name, finding })),
    )
    .sort((a, b) => byUrgency(a.finding, b.finding));
}
