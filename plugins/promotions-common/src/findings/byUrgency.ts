import { FINDING_KINDS, isProblem } from '../model';

/** Orders findings, also of different stages, with the most urgent first. */
export function byUrgency(
  a: { kind: string; tone: string },
  b: { kind: string; tone: string },
): number {
  const toneRank = (it: typeof a) =>
    it.tone === 'danger' ? 2 : Number(isProblem(it));
  const kindRank = ({ kind }: typeof a) =>
    FINDING_KINDS.findIndex(it => it === kind);
  return toneRank(b) - toneRank(a) || kindRank(a) - kindRank(b);
}
