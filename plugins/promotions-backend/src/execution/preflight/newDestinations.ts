import { Stage } from '@promotions/backstage-plugin-promotions-common';
import {
  formatList,
  matchingStages,
  NamedPlaces,
  placesNamed,
  repositoryKey,
} from '@promotions/backstage-plugin-promotions-common/engine';
import { posix } from 'node:path';
import { WritingStep } from '../../database/promotions/versionFields';
import { AccessSubject } from '../../engine/administration/rules';
import { formatInline } from '../../lib/formatInline';
import { stagesOf } from '../../outbound';
import { Environments } from '../../outbound/environments/Environments';
import { Restrictions } from '../../outbound/environments/invalidRules';
import {
  findReferencedPart,
  ownsPart,
  ownsRepository,
  urlOf,
} from '../../outbound/environments/ownership';
import { redactUrl } from '../../outbound/urls';
import { WrittenPlace } from './writtenPlaces';

/** A destination that no environment owns, beside the files of a protected one. */
export interface UnownedDestination extends WrittenPlace {
  /** Name of the strictest protected environment in the repository. */
  beside: string;
}

/**
 * Selects the destinations to which the stage would deploy without the rules that
 * protect the same repository. For example, `production` owns `eu/` and requires
 * an approval, and the stage writes `ap/`.
 */
export function listUnownedDestinations(
  { entity, memberships }: AccessSubject,
  stage: Stage,
  places: WrittenPlace[],
  { rules, environments }: { rules: Restrictions; environments: Environments },
): UnownedDestination[] {
  const membership = memberships.get(stage.name);
  // With a reason, an administrator has assigned one of the stage's resources.
  if (membership?.reason !== undefined) {
    return [];
  }
  const isProtected = (name: string) =>
    rules.reservedEnvironments?.includes(name) ||
    rules.policies.some(
      policy =>
        policy.gates.length > 0 &&
        policy.environments?.includes(name) &&
        matchingStages({ ...policy, stages: ['*'], labels: {} }, entity, [
          { ...stage, environment: name },
        ]).length > 0,
    );
  return places.flatMap(place => {
    const url = place.isDestination ? urlOf(place.repository) : undefined;
    // Any editor can set `environment`, so it counts only if it is strict enough.
    const strictest =
      url &&
      environments.findStrictest(
        it =>
          it === membership?.environment ||
          (ownsRepository(it, url, 'part') && Boolean(isProtected(it.name))),
      );
    if (!strictest || strictest === membership?.environment) {
      return [];
    }
    // The push itself is refused if another environment owns a file.
    const { branch = '' } = place;
    const files = place.files.filter(
      candidates =>
        !candidates.some(path =>
          environments.all.some(it => ownsPart(it, { url, branch, path })),
        ),
    );
    return files.length > 0 || place.files.length === 0
      ? { ...place, files, beside: strictest.name }
      : [];
  });
}

/** Returns the part of the destination that none of the steps has written, if any. */
export function findUnwritten<Place extends WrittenPlace>(
  place: Place,
  steps: WritingStep[],
): Place | undefined {
  const isOnBranch = (it: { repository?: string; branch?: string }) =>
    repositoryKey(it.repository ?? place.repository) ===
      repositoryKey(place.repository) &&
    it.branch === (place.branch ?? it.branch);
  // Nothing blocks a rollback, so it must not open a destination for releases.
  const writes = steps.filter(
    ({ mayLand, isRollback, record, left }) =>
      mayLand && !isRollback && (record ? [record] : left).some(isOnBranch),
  );
  // A write without a record, such as one that a restore has adopted, names no files.
  const files = place.files.filter(
    candidates =>
      !writes.some(
        ({ record }) =>
          record?.fields.some(({ path }) => candidates.includes(path)) ?? true,
      ),
  );
  return writes.length === 0 || files.length > 0
    ? { ...place, files }
    : undefined;
}

export function describeUnowned(
  subject: AccessSubject,
  stage: Stage,
  destinations: UnownedDestination[],
): string {
  const [{ repository, branch, beside }] = destinations;
  const url = redactUrl(new URL(repository));
  const named = placesNamed(stage, stagesOf(subject).pipeline);
  const paths = [
    ...new Set(
      destinations
        .filter(it => it.repository === repository)
        .flatMap(({ files }) => files)
        .map(([file]) => findPathToOwn(url, file, named)),
    ),
  ];
  const example = {
    url,
    ...(branch && { branches: [branch] }),
    paths: [stage.name],
  };
  const [place, entry] =
    paths.length > 0
      ? [formatList(paths), `\`${formatInline({ url, paths })}\``]
      : [
          'files',
          `the folder or branch that it writes, as in \`${formatInline(example)}\`,`,
        ];
  return `${stage.name} would write ${place} in ${url} for the first time, outside every environment, so the rules of ${beside} would not apply. Ask an administrator to add ${entry} to \`owns.repositories\` of ${beside}, or of another entry in \`promotions.environments\`.`;
}

/**
 * A stage joins an environment only through a path that its steps name. For
 * `kustomize`, that is the folder and not the file.
 */
function findPathToOwn(url: string, file: string, named: NamedPlaces): string {
  const folder = posix.dirname(file);
  return folder === '.' ||
    findReferencedPart({ url, paths: [file] }, named) !== undefined
    ? file
    : folder;
}
