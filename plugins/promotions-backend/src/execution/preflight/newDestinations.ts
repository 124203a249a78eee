import {
  OwnedRepository,
  Stage,
} from '@promotions/backstage-plugin-promotions-common';
import {
  editDistance,
  formatList,
  matchingStages,
  repositoryKey,
} from '@promotions/backstage-plugin-promotions-common/internal';
import {
  PushRecord,
  WritingStep,
} from '../../database/promotions/versionFields';
import { AccessSubject } from '../../engine/administration/rules';
import { formatInline } from '../../lib/formatInline';
import { Environments } from '../../outbound/environments/Environments';
import { Restrictions } from '../../outbound/environments/invalidRules';
import {
  mayCoverFile,
  mayOwnFile,
  ownsRepository,
  urlOf,
} from '../../outbound/environments/ownership';
import { redactUrl } from '../../outbound/urls';
import { identifyField, WrittenPlace } from './writtenPlaces';
import { mayCoverRepository } from '../../outbound/patterns';

/** A destination that no environment owns, of a stage that is outside a protected environment. */
export interface UnownedDestination extends WrittenPlace {
  /** Names of the protected environments that are stricter than the stage's own, strictest first. */
  stricter: string[];
  /** The first of them that may deploy from the same repository. */
  beside?: string;
  /**
   * The entries of those environments that would own the destination but for their URL,
   * which nothing confirms. For example, production owns `prod/**` of `acme/gitpos`.
   */
  suspects: Array<{ environment: string; url: string }>;
  /** Set if `beside` is only suspected, because of this URL. */
  suspectUrl?: string;
}

/**
 * Selects the destinations to which the stage may deploy without the rules that
 * protect the same repository. For example, `production` owns `eu/` and requires
 * an approval, and the stage writes `ap/`.
 *
 * @param placesOf - the places that each stage of the pipeline writes
 */
export function listUnownedDestinations(
  { entity, memberships }: AccessSubject,
  stage: Stage,
  placesOf: ReadonlyMap<string, WrittenPlace[]>,
  options: {
    rules: Restrictions;
    environments: Environments;
    isNamedByGrant(pattern: string): boolean;
  },
): UnownedDestination[] {
  const { rules, environments, isNamedByGrant } = options;
  const { environment, reason } = memberships.get(stage.name) ?? {};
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
  // An environment may own only the Application or the cluster of its stage.
  const deploysFrom = (name: string, { fields }: WrittenPlace) =>
    [...memberships].some(
      ([other, membership]) =>
        membership.environment?.name === name &&
        placesOf
          .get(other)
          ?.some(it => it.fields.some(field => fields.includes(field))),
    );
  const repositories = [...placesOf.values()].flat().map(it => it.repository);
  const isConfirmed = (pattern: string) =>
    isNamedByGrant(pattern) || coversAnyRepository(pattern, repositories);
  // Any editor can put a stage into `staging`, by setting `environment` or by naming one of
  // its resources. So a stage in an environment is still checked against all stricter ones.
  const stricter = environments
    .listStricter(environment)
    .filter(it => isProtected(it.name));
  return (placesOf.get(stage.name) ?? []).flatMap(place => {
    const url = place.isDestination ? urlOf(place.repository) : undefined;
    if (!url || stricter.length === 0) {
      return [];
    }
    const beside = stricter.find(
      it => ownsRepository(it, url, 'part') || deploysFrom(it.name, place),
    )?.name;
    const suspects = stricter.flatMap(({ name, owns }) =>
      owns.repositories
        .filter(it => mayBeMeantFor(it, place) && !isConfirmed(it.url))
        .map(it => ({ environment: name, url: it.url })),
    );
    // The push itself is refused if another environment owns a file.
    const files = place.files.filter(
      ({ candidates }) =>
        !candidates.some(path =>
          environments.all.some(it =>
            mayOwnFile(it, { url, branch: place.branch, path }),
          ),
        ),
    );
    // If the files are unknown, they may be the resource that the environment owns.
    const isUnowned =
      place.files.length > 0 ? files.length > 0 : reason === undefined;
    return isUnowned &&
      (beside || suspects.length > 0 || place.fields.length > 0)
      ? {
          ...place,
          files,
          beside,
          suspects,
          stricter: stricter.map(it => it.name),
        }
      : [];
  });
}

/** `gitpos` is taken for a typo of `gitops`, and `payments` for another repository. */
const MAX_TYPO_DISTANCE = 2;

/**
 * Whether the entry would own the place if its URL were that of the place. An entry
 * without `paths` fits every file, so its URL must also resemble the place's.
 */
function mayBeMeantFor(
  owned: OwnedRepository,
  { repository, branch, files }: WrittenPlace,
) {
  const paths = files.flatMap(it => it.candidates);
  if (owned.paths && paths.length > 0) {
    return paths.some(path => mayCoverFile(owned, { branch, path }));
  }
  const [a, b] = [owned.url, repository].map(it =>
    repositoryKey(it).split('/').at(-1)!,
  );
  return (
    editDistance(a, b) <= MAX_TYPO_DISTANCE &&
    mayCoverFile({ ...owned, paths: undefined }, { branch, path: '' })
  );
}

function coversAnyRepository(pattern: string, repositories: string[]): boolean {
  return repositories
    .flatMap(it => urlOf(it) ?? [])
    .some(url => mayCoverRepository(pattern, url));
}

/**
 * Finds a stricter environment that may deploy from the destination, although its `owns` does
 * not say so. Either one of its stages, in any pipeline, has written the same field, or it
 * owns a URL to which it has never promoted, and which may be a typo of the destination's.
 */
export function findUndeclaredOwner(
  { stricter, fields, suspects }: UnownedDestination,
  pushes: Array<PushRecord & { environment: string }>,
): Pick<UnownedDestination, 'beside' | 'suspectUrl'> {
  const hasWritten = ({ repository, branch, ...push }: PushRecord) =>
    push.fields
      .map(({ path, key, declaredKey }) => ({ path, key: declaredKey ?? key }))
      .flatMap(it =>
        [branch, undefined].map(on => identifyField(repository, on, it)),
      )
      .some(it => fields.includes(it));
  const beside = stricter.find(name =>
    pushes.some(it => it.environment === name && hasWritten(it)),
  );
  const used = pushes.map(it => it.repository);
  const suspect = suspects.find(it => !coversAnyRepository(it.url, used));
  return beside
    ? { beside }
    : { beside: suspect?.environment, suspectUrl: suspect?.url };
}

/** Returns the part of the destination that none of the steps has written, if any. */
export function findUnwritten(
  place: UnownedDestination,
  steps: WritingStep[],
): UnownedDestination | undefined {
  const isOnBranch = (it: { repository?: string; branch?: string }) =>
    repositoryKey(it.repository ?? place.repository) ===
      repositoryKey(place.repository) &&
    it.branch === (place.branch ?? it.branch);
  const promotions = [...Map.groupBy(steps, it => it.promotionId).values()];
  // Only a push has a record of its files. A merge has none, and neither has a
  // promotion that a restore has adopted, which counts for its whole branch.
  const isAdopted = promotions.some(
    own =>
      own.every(({ record }) => !record) &&
      own.some(({ left }) => left.some(isOnBranch)),
  );
  const records = steps.flatMap(it => it.record ?? []).filter(isOnBranch);
  const written = records.flatMap(({ fields }) => fields.map(it => it.path));
  const files = place.files.filter(
    ({ candidates }) => !candidates.some(path => written.includes(path)),
  );
  return isAdopted || (records.length > 0 && files.length === 0)
    ? undefined
    : { ...place, files };
}

export function describeUnowned(
  { name }: Stage,
  destinations: UnownedDestination[],
): string {
  const [{ repository, branch, beside, suspectUrl }] = destinations;
  const url = redactUrl(new URL(repository));
  const paths = [
    ...new Set(
      destinations
        .filter(it => it.repository === repository)
        .flatMap(({ files }) => files.map(({ path }) => path)),
    ),
  ];
  const example = { url, ...(branch && { branches: [branch] }), paths: [name] };
  const [place, entry] =
    paths.length > 0
      ? [formatList(paths), `\`${formatInline({ url, paths })}\``]
      : [
          'files',
          `the folder or branch that it writes, as in \`${formatInline(example)}\`,`,
        ];
  const typo = suspectUrl
    ? ` ${beside} also owns ${suspectUrl}, which no grant names and no stage's latest promotion has used. If that URL is a typo, correct it instead.`
    : '';
  return `${name} would write ${place} in ${url} for the first time, outside every environment, so the rules of ${beside} would not apply. Ask an administrator to add ${entry} to \`owns.repositories\` of the environment that it is part of, in \`promotions.environments\`.${typo}`;
}
