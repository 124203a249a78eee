import { DEFAULT_ORIGIN, originName, declaredOrigin } from '../../versions';
import {
  Clearing,
  FreightRequest,
  FreightWithStatus,
  Requirement,
  Stage,
} from '../../model';
import {
  formatList,
  personName,
  withCause,
  sentence,
} from '../../lib/sentences';
import { toInstant, toMillis } from '../../lib/time/instant';
import { AvailabilityFacts, UpstreamFacts } from './assess';
import { ApplyingRejection, sameArtifactsNote } from './rejections';
import { soakRequirement } from './soakRequirement';
import { UpstreamProgress } from './upstreams';

function notEvaluated(id: 'upstream' | 'soak', message: string): Requirement {
  return Object.freeze({ id, kind: id, status: 'NotEvaluated', message });
}

const UNLISTED: Requirement = Object.freeze({
  id: 'origin',
  kind: 'origin',
  status: 'Unmet',
  message: 'No origin lists this version. It can only return to where it ran.',
});

const WHILE_REJECTED = {
  upstream: notEvaluated(
    'upstream',
    'Evaluated once the rejection is withdrawn.',
  ),
  soak: notEvaluated('soak', 'Evaluated once the rejection is withdrawn.'),
};

const SOAK_NOT_EVALUATED = notEvaluated(
  'soak',
  'Evaluated once enough upstream stages have verified it.',
);

/**
 * Builds one requirement per rule, in evaluation order. A skipped rule reports
 * what it depends on. Soak is omitted if the stage requires none.
 */
export function availabilityRequirements(
  stage: Stage,
  freight: FreightWithStatus,
  facts: AvailabilityFacts,
  now: number,
): Requirement[] {
  const { request, rejection, lifted, clearing, upstream, soak } = facts;
  if (!request) {
    return [originUnmet(stage, freight)];
  }
  const requirements: Requirement[] = [
    facts.unlisted ? UNLISTED : originMet(stage, request),
    rejection ? rejected(rejection) : notRejected(lifted),
  ];
  const soaks = !request.sources.direct && request.sources.requiredSoakTime > 0;
  if (rejection) {
    requirements.push(WHILE_REJECTED.upstream);
    if (soaks) {
      requirements.push(WHILE_REJECTED.soak);
    }
  } else if (clearing) {
    requirements.push(cleared('upstream', stage, facts, clearing));
    if (soaks) {
      requirements.push(cleared('soak', stage, facts, clearing));
    }
  } else if (facts.returning) {
    requirements.push(returning('upstream', stage, facts.returning));
    if (soaks) {
      requirements.push(returning('soak', stage, facts.returning));
    }
  } else {
    requirements.push(
      upstream
        ? upstreamRequirement(request, upstream)
        : direct(stage, freight),
    );
    if (soak) {
      requirements.push(soakRequirement(soak, now));
    } else if (soaks) {
      requirements.push(SOAK_NOT_EVALUATED);
    }
  }
  return requirements;
}

const metOrigins = new WeakMap<Stage, Map<string, Requirement>>();

/** Cached, because it is the same for all freight. */
function originMet(stage: Stage, request: FreightRequest): Requirement {
  const origin = declaredOrigin(request);
  let byOrigin = metOrigins.get(stage);
  if (!byOrigin) {
    byOrigin = new Map();
    metOrigins.set(stage, byOrigin);
  }
  let requirement = byOrigin.get(origin);
  if (!requirement) {
    requirement = Object.freeze({
      id: 'origin',
      kind: 'origin',
      status: 'Met',
      message: `The version comes from ${
        origin === DEFAULT_ORIGIN ? originName(origin) : `the origin ${origin}`
      }, as ${stage.name} requires.`,
    });
    byOrigin.set(origin, requirement);
  }
  return requirement;
}

function originUnmet(stage: Stage, freight: FreightWithStatus): Requirement {
  const requested = stage.freight.map(declaredOrigin);
  const accepted =
    requested.length > 0
      ? `It takes versions from ${formatList(requested.map(originName))}.`
      : 'It takes no versions.';
  return {
    id: 'origin',
    kind: 'origin',
    status: 'Unmet',
    message: `${stage.name} does not take versions from ${originName(
      declaredOrigin(freight),
    )}. ${accepted}`,
    details: { origin: declaredOrigin(freight), requested },
  };
}

const NEVER_REJECTED: Requirement = Object.freeze({
  id: 'rejected',
  kind: 'rejected',
  status: 'Met',
  message: 'Not rejected.',
});

function notRejected(lifted: AvailabilityFacts['lifted']): Requirement {
  return lifted
    ? {
        ...NEVER_REJECTED,
        message: 'The rejection was withdrawn.',
        since: lifted.at,
      }
    : NEVER_REJECTED;
}

function rejected({ of, ...rejection }: ApplyingRejection): Requirement {
  const where = rejection.stage ?? 'the whole pipeline';
  const cause = withCause(
    `Rejected by ${personName(rejection.by)}`,
    rejection.reason,
  );
  const other = of ? ` ${sameArtifactsNote(of)}` : '';
  return {
    id: 'rejected',
    kind: 'rejected',
    status: 'Unmet',
    message: `${cause}${other} Blocked in ${where} until the rejection is withdrawn.`,
    since: rejection.at,
    details: { ...rejection, ...(of && { freight: of.id }) },
  };
}

function cleared(
  id: 'upstream' | 'soak',
  stage: Stage,
  { availableFrom }: AvailabilityFacts,
  clearing: Clearing,
): Requirement {
  const reason = clearing.reason ? `: ${clearing.reason}` : '';
  return {
    id,
    kind: id,
    status: 'Overridden',
    message: sentence(
      `${personName(clearing.by)} skipped upstream stages for ${
        stage.name
      }${reason}`,
    ),
    // It may have become available before it was cleared.
    since: toInstant(Math.min(availableFrom, toMillis(clearing.at))),
    details: { clearing: { ...clearing } },
  };
}

function returning(
  id: 'upstream' | 'soak',
  stage: Stage,
  { since, isVerified }: NonNullable<AvailabilityFacts['returning']>,
): Requirement {
  const message = isVerified
    ? `Not required: ${stage.name} has already verified it.`
    : `Not required: ${stage.name} has already had it.`;
  return { id, kind: id, status: 'Met', message, since };
}

function direct(stage: Stage, freight: FreightWithStatus): Requirement {
  return {
    id: 'upstream',
    kind: 'upstream',
    status: 'Met',
    message: `Not required: ${stage.name} takes new versions directly.`,
    since: freight.createdAt,
  };
}

/** Cache shared by all freight with the same upstream progress. */
const upstreamRequirements = new WeakMap<UpstreamProgress, Requirement>();

function upstreamRequirement(
  { sources }: FreightRequest,
  { progress, enoughAt }: UpstreamFacts,
): Requirement {
  const { required, verified, missing, isUnproven } = progress;
  let requirement = upstreamRequirements.get(progress);
  if (!requirement) {
    const met = verified.length >= required;
    requirement = Object.freeze({
      id: 'upstream',
      kind: 'upstream',
      status: met ? 'Met' : 'Unmet',
      message: upstreamMessage(progress),
      ...(met ? {} : { who: [...missing] }),
      details: {
        strategy: sources.availabilityStrategy,
        required,
        verified,
        missing,
        ...(isUnproven && { isUnproven }),
      },
    });
    upstreamRequirements.set(progress, requirement);
  }
  return enoughAt === undefined
    ? requirement
    : { ...requirement, since: enoughAt };
}

function upstreamMessage({
  required,
  verified,
  missing,
  isUnproven,
}: UpstreamProgress): string {
  const passed = isUnproven ? 'Passed' : 'Verified in';
  const count = verified.length + missing.length;
  if (count === 0) {
    return 'No upstream stage can verify it.';
  }
  if (count === 1) {
    return verified.length === 1
      ? `${passed} ${verified[0]}.`
      : `Blocked until verified in ${missing[0]}.`;
  }
  const share = `${passed} ${verified.length} of ${count} upstream stages`;
  if (verified.length >= required) {
    return `${share}: ${formatList(verified)}.`;
  }
  const needed = required < count ? `, ${required} required` : '';

  return `${share}${needed}; not yet verified in ${formatList(missing)}.`;
}
