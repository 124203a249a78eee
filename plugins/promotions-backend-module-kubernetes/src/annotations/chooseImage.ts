import {
  baseName,
  formatList,
  IMAGE_ANNOTATION,
  splitImage,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { selectImages } from '../workloads/imageVersion';
import { Member } from './member';

export interface ImageChoice {
  /** The repository whose tag is the version, for each Application that runs it. */
  repositories: Map<Member, string>;
  /** Why there is none. */
  problem?: string;
}

/**
 * Chooses the image whose tag is a component's version.
 *
 * @param annotation - the value of `promotions/image`
 */
export function chooseImage(
  members: Member[],
  component: string,
  annotation: string | undefined,
): ImageChoice {
  const running = members.filter(it => it.repositories?.length);
  const repositories = annotation
    ? findNamed(running, splitImage(annotation).repository)
    : (findNamed(running, component.toLowerCase()) ?? findOnly(members));
  if (repositories || running.length === 0) {
    return { repositories: repositories ?? new Map() };
  }
  const all = [...new Set(running.flatMap(it => it.repositories!))];
  const cause = annotation
    ? `${annotation} does not name one of its images`
    : 'Its workloads do not run a single image';
  return {
    repositories: new Map(),
    problem: `The version is unknown. ${cause}. Set the annotation ${IMAGE_ANNOTATION} to ${formatList(
      all,
      'or',
    )}.`,
  };
}

function findNamed(members: Member[], name: string) {
  const found = members
    .map(it => {
      const main = selectImages(it.repositories!, name);
      return [
        it,
        main.length > 0 ? main : selectImages(it.initRepositories ?? [], name),
      ] as const;
    })
    .filter(([, matches]) => matches.length > 0);
  return found.length > 0 && found.every(([, all]) => all.length === 1)
    ? new Map(found.map(([member, [repository]]) => [member, repository]))
    : undefined;
}

/**
 * Takes the only image of each stage. An Application with a sidecar, or a stage that
 * is not fully synced yet, takes the one that the other stages have.
 */
function findOnly(members: Member[]) {
  const running = members.filter(it => it.repositories?.length);
  const listNames = ({ repositories = [], hasOneTag }: Member) =>
    repositories.slice(0, hasOneTag ? 1 : undefined).map(baseName);
  const soleNames = running.flatMap(({ stage }) => {
    const own = members.filter(it => it.stage === stage);
    const names = [...new Set(own.flatMap(listNames))];
    return names.length === 1 && own.every(it => it.repositories) ? names : [];
  });
  const chosen = running.flatMap(member =>
    member
      .repositories!.filter(it => soleNames.includes(baseName(it)))
      .map(it => [member, it] as const),
  );
  // Require a match in every Application, unless its stage is not fully synced. Otherwise,
  // Redis could be chosen because it is the only Application that another stage has so far.
  const isComplete = running.every(
    member =>
      chosen.some(([it]) => it === member) ||
      members.some(it => it.stage === member.stage && !it.repositories),
  );
  const isUnambiguous = chosen.every(([a, first]) =>
    chosen.every(([b, second]) =>
      a === b
        ? first === second
        : a.stage !== b.stage || baseName(first) === baseName(second),
    ),
  );
  return isComplete && isUnambiguous && chosen.length > 0
    ? new Map(chosen)
    : undefined;
}
