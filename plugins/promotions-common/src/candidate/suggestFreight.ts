import { decideTogether } from '../decision/together';
import { compareFreight, freightVersion } from '../freight';
import { memberName, setName } from '../freight/name';
import { Decision, FreightWithStatus, PipelineSnapshot, Stage } from '../model';
import { stageFailures } from './failures';
import { Selection } from './Selection';
import { nextTogether } from './together';
import { upToDate, whyNot } from './whyNot';

/**
 * The freight that the Promote button of a stage offers.
 *
 * @public
 */
export interface Suggestion {
  freight: FreightWithStatus;
  decision: Decision;
  /** The stage runs it already, and nothing newer can be recommended. */
  current: boolean;
  /** One sentence for a person. */
  message: string;
}

/**
 * Finds what a person most likely wants to promote to a stage: the newest
 * freight that may enter it and is newer than what it runs; where nothing may,
 * the newest one that can be requested; else the newest one, whose decision
 * says why not; where nothing is newer, what the stage runs. What failed there
 * last is named only where nothing else is newer, and what was rolled back never
 * is. Undefined when there is no such freight. A stage with `together` offers its next set.
 *
 * @public
 */
export function suggestFreight(options: {
  snapshot: PipelineSnapshot;
  stage: Stage;
  now: Date;
  /** Entity ref; nobody if absent. */
  actor?: string;
}): Suggestion | undefined {
  const selection = new Selection(options);
  const { stage } = options;
  const members = stage.promotion.together
    ? nextTogether(options.snapshot, stage)
    : [];
  if (members.length > 1) {
    const decision = decideTogether({ ...options, members });
    const [freight] = members.filter(({ id }) => id === decision.freight);
    const message =
      decision.verdict === 'Eligible'
        ? `${setName(members)} may enter ${stage.name}.`
        : whyNot(memberName(freight), decision);
    return { freight, decision, current: false, message };
  }
  const origins = stage.freight.map(({ origin }) => origin);
  const all = inOrder(origins.map(origin => selection.newer(origin)));
  const newer = withoutFailed(
    options,
    all.filter(freight => !selection.index.isSuspect(freight)),
  );
  for (const freight of newer) {
    const decision = selection.eligible(freight);
    if (decision) {
      const message = `${freightVersion(freight)} may enter ${stage.name}.`;
      return { freight, decision, current: false, message };
    }
  }
  if (newer.length > 0) {
    const { freight, decision } = requestable(selection, newer);
    const message = whyNot(freightVersion(freight), decision);
    return { freight, decision, current: false, message };
  }
  const [freight] = origins
    .flatMap(origin => selection.current(origin) ?? [])
    .sort(compareFreight);
  return (
    freight && {
      freight,
      decision: selection.decide(freight),
      current: true,
      message:
        (all[0] && selection.whySuspect(all[0])) ?? upToDate(freight, stage),
    }
  );
}

/** Unless all of it has failed. */
function withoutFailed(
  { snapshot, stage }: { snapshot: PipelineSnapshot; stage: Stage },
  newer: readonly FreightWithStatus[],
): readonly FreightWithStatus[] {
  const failed = new Set(
    stageFailures(snapshot, stage).map(({ freight }) => freight),
  );
  const others =
    failed.size > 0 ? newer.filter(({ id }) => !failed.has(id)) : newer;
  return others.length > 0 ? others : newer;
}

/** So much freight is looked at for one that people alone keep back. */
const MAX_ASKED = 20;

/**
 * Of freight that may not enter now, the newest. Where that cannot be
 * requested either, the newest that only lacks what people decide.
 */
function requestable(
  selection: Selection,
  [newest, ...older]: readonly FreightWithStatus[],
): Pick<Suggestion, 'freight' | 'decision'> {
  const decision = selection.decide(newest);
  if (decision.verdict === 'Blocked') {
    const reaches = selection.index.reaching(selection.stage);
    for (const freight of older.filter(reaches).slice(0, MAX_ASKED)) {
      const other = selection.decide(freight);
      if (other.verdict === 'Waiting' && waitsForPeople(other)) {
        return { freight, decision: other };
      }
    }
  }
  return { freight: newest, decision };
}

function waitsForPeople({ requirements }: Decision): boolean {
  return requirements.every(
    ({ kind, status }) => status !== 'Waiting' || kind === 'approval',
  );
}

/** Each of them is in order by itself. */
function inOrder(
  lists: ReadonlyArray<readonly FreightWithStatus[]>,
): readonly FreightWithStatus[] {
  return lists.length === 1 ? lists[0] : lists.flat().sort(compareFreight);
}
