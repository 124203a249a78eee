import {
  Finding,
  FindingKind,
  FINDINGS,
  Promotion,
  Requirement,
} from '../model';
import { StageFacts } from './stageFacts';

/** A finding before it has its texts and actions. */
export type Draft = Pick<
  Finding,
  'tone' | 'freight' | 'promotionId' | 'runId' | 'since' | 'cause' | 'needs'
> & {
  kind: FindingKind;
  detailOf?: FindingKind;
  /** When time alone makes it need a person, in epoch milliseconds. */
  dueAt?: number;
  /** Deduplication key for the notifications of one kind. */
  occurrence?: string;
  /** The requirement that a version waits for. */
  requirement?: Requirement;
  /** The ID of the requirement that a request cannot meet. */
  gate?: string;
};

/** Looks for one class of findings, without knowing any other check. */
export type Check = (facts: StageFacts, now: number) => Draft[];

export function draft(
  kind: FindingKind,
  fields: Partial<Omit<Draft, 'kind'>> = {},
): Draft {
  const { tone = FINDINGS[kind].tone, needs = FINDINGS[kind].needs } = fields;
  return {
    kind,
    freight: [],
    cause: {},
    ...fields,
    needs,
    // A warning is shown in orange, which is reserved for findings that need a person.
    tone: tone === 'warning' && needs === 'nobody' ? 'waiting' : tone,
  };
}

export function currentIds({ current }: Pick<StageFacts, 'current'>): string[] {
  return current.map(({ freight }) => freight);
}

/** Names a promotion as the subject of a finding. */
export function aboutPromotion({ id, freight }: Promotion) {
  return { freight, promotionId: id };
}

/** Whether a check is among the causes of a finding. */
export function namesCheck(
  { cause }: Draft,
  { type, target }: { type: string; target?: string },
): boolean {
  return (cause.conditions ?? []).some(
    it => it.type === type && it.target === target,
  );
}
