import {
  displayVersion,
  freightVersions,
  originName,
  declaredOrigin,
  requireNewerFreight,
} from '../../versions';
import { FreightRequest } from '../../model';
import { isSuspect } from '../objections';
import { Selection } from './Selection';
import { openRequirement, upToDate, whyNot } from './whyNot';
import { changeLimit } from './changeLimit';
import { Choice, bestChoice } from './bestChoice';

/**
 * Chooses the candidate of an origin and its alternatives, even if it cannot be
 * promoted now.
 */
export function chooseFreight(selection: Selection, origin: string): Choice {
  const choices = selection.stage.freight
    .filter(request => request.origin === origin)
    .map(request => ({
      request,
      choice:
        request.sources.selection === 'MatchUpstream'
          ? matchUpstream(selection, request)
          : newestOfAll(selection, request),
    }));
  return bestChoice(selection, origin, choices);
}

/** Like {@link newestFreight}, but omitted freight cannot change the result. */
function newestOfAll(selection: Selection, request: FreightRequest): Choice {
  const { index, stage } = selection;
  const choice = newestFreight(selection, request);
  // With a change limit, the message depends on older freight too.
  const found = changeLimit(index.snapshot, stage) ? undefined : choice.freight;
  requireNewerFreight(index.snapshot, stage.name, [request], found);
  return choice;
}

/**
 * The newest eligible freight, never older than what the stage runs. Freight
 * that is withdrawn, needs a manual promotion or was rolled back in other
 * stages is skipped. Freight that this stage has rolled back remains the choice,
 * so that no older version takes its place.
 */
function newestFreight(selection: Selection, request: FreightRequest): Choice {
  const { origin } = request;
  const { index, stage } = selection;
  const current = selection.current(origin);
  const [latest] = selection.newer(origin, request);
  const newer = selection
    .newer(origin, request)
    .filter(
      freight =>
        !isSuspect('policy', index.snapshot, stage, freight) ||
        selection.objections(freight).some(it => it.kind === 'rolledBackHere'),
    );
  if (latest && newer.length === 0) {
    return {
      freight: current,
      message: selection.whySuspect('policy', latest) ?? '',
    };
  }
  const allowed = newer.filter(freight => !selection.whyManualOnly(freight));
  const qualifier = changeLimit(index.snapshot, stage)
    ? ' and within its change limit'
    : ' and needs no manual promotion';
  for (const freight of allowed) {
    if (selection.eligible(freight)) {
      return {
        freight,
        message: `${displayVersion(
          freight,
        )} is the newest version of ${originName(
          declaredOrigin(request),
        )} that is ready for ${stage.name}${
          allowed.length < newer.length ? qualifier : ''
        }.`,
      };
    }
  }
  const [newest] = allowed;
  const manualOnly = !newest && newer[0] && selection.whyManualOnly(newer[0]);
  if (manualOnly) {
    return { freight: current, message: manualOnly };
  }
  if (!current) {
    return {
      message: newest
        ? whyNot(displayVersion(newest), selection.decide(newest))
        : `No versions of ${originName(declaredOrigin(request))} yet.`,
    };
  }
  if (newest === undefined) {
    return {
      freight: current,
      message: upToDate(index.snapshot, stage, current),
    };
  }
  const [running, next] = freightVersions([current, newest]);
  const why = whyNot(next, selection.decide(newest));
  return selection.eligible(current)
    ? {
        freight: current,
        message: `${running} is already current in ${stage.name}. ${why}`,
      }
    : { message: why };
}

/**
 * Chooses the current freight of the single upstream, even if it is older than
 * the stage's own.
 */
function matchUpstream(
  selection: Selection,
  { origin, sources }: FreightRequest,
): Choice {
  const { stage } = selection;
  const [upstream, ...others] = new Set(sources.stages);
  if (upstream === undefined || others.length > 0) {
    return {
      message: `${stage.name} needs exactly one upstream stage to follow.`,
    };
  }
  const name = selection.upstreamName(upstream);
  const freight = selection.index.currentFreight(upstream, origin);
  if (!freight) {
    return {
      message: `No version of ${originName(origin)} in ${name}.`,
    };
  }
  const version = displayVersion(freight);
  const message = `${version} is current in ${name}`;
  if (freight.id === selection.current(origin)?.id) {
    return {
      freight,
      message: `${version} is current in both ${stage.name} and ${name}.`,
    };
  }
  const manualOnly = selection.whyManualOnly(freight);
  if (manualOnly) {
    return { message: manualOnly };
  }
  return selection.eligible(freight)
    ? { freight, message: `${message}.` }
    : {
        message: `${message}, but is not ready for ${
          stage.name
        }. ${openRequirement(selection.decide(freight))}`,
      };
}
