import {
  BoardStage,
  Finding,
} from '@promotions/backstage-plugin-promotions-common';
import {
  findingsOf,
  isInGroup,
} from '@promotions/backstage-plugin-promotions-common/pages';
import { Tone } from './tones';

export type Serving = NonNullable<BoardStage['serving']>;

export type TargetVersions = Serving['facts'][number];

export type VersionPods = NonNullable<Serving['pods']>[number];

export function isInHeadline({ serving }: BoardStage, freight: string) {
  return serving?.freight.includes(freight) ?? false;
}

/**
 * Returns how one version of the headline is known: from serving pods, from
 * what a target was given, or else from `serving.source`. That field alone is
 * too coarse, because it is the least certain source among all targets and
 * origins.
 *
 * @param freight - Optional. Defaults to the value that matches no version.
 */
export function findSource(
  { facts, source }: Serving,
  freight?: string,
): Serving['source'] {
  const isServing = facts.some(({ serving = [] }) =>
    serving.some(it => it.freight === freight),
  );
  if (isServing) {
    return 'serving';
  }
  const isGiven = facts.some(({ given }) =>
    freight ? given?.freight.includes(freight) : given?.value,
  );
  return isGiven ? 'given' : source;
}

/** Whether the stage is settled and healthy. Only then may a badge be green. */
export function isSettledAndHealthy(stage: BoardStage): boolean {
  const { serving, current } = stage;
  // If the headline's version is known only from git, no health check has
  // covered it.
  const isOnlyInGit =
    serving?.source === 'git' &&
    (serving.value !== undefined ||
      current.some(({ freight }) => !isInHeadline(stage, freight)));
  return (
    serving?.agreement === 'settled' &&
    !serving.unconfirmed &&
    !isOnlyInGit &&
    !findingsOf(stage).some(it => isInGroup(it, 'down', 'doubt'))
  );
}

/** Returns the tone of a finding's badge, which is green only beside its own version. */
export function findBadgeTone(stage: BoardStage, finding: Finding): Tone {
  const mayBeGreen =
    isSettledAndHealthy(stage) &&
    finding.freight.some(id => isInHeadline(stage, id));
  return finding.tone === 'success' && !mayBeGreen ? 'neutral' : finding.tone;
}

/**
 * Returns the versions that a rollback takes out, if the way back already serves.
 * Otherwise it is empty.
 */
export function findLeaving(stage: BoardStage, wayBack: string[]): string[] {
  const { facts = [] } = stage.serving ?? {};
  const own = wayBack.map(id =>
    facts.filter(({ serving }) => serving?.some(it => it.freight === id)),
  );
  if (own.some(targets => targets.length === 0)) {
    return [];
  }
  const leaving = own
    .flat()
    .flatMap(
      ({ incoming, given, inGit, promoted }) =>
        [incoming?.freight, given?.freight, inGit?.freight, promoted]
          .flat()
          .find(id => id && !wayBack.includes(id)) ?? [],
    );
  return [...new Set(leaving)].filter(id => !isInHeadline(stage, id));
}
