import {
  formatList,
  IMAGE_ANNOTATION,
  splitImage,
} from '@promotions/backstage-plugin-promotions-common/engine';
import { baseName, selectImages } from '../argocd/imageVersion';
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
    : findNamed(running, component.toLowerCase()) ?? findOnly(members);
  if (repositories || running.length === 0) {
    return { repositories: repositories ?? new Map() };
  }
  const all = [...new Set(running.flatMap(it => it.repositories!))];
  const cause = annotation
    ? `${annotation} does not name one of its images`
    : 'Its Applications do not run a single image';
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
    .map(it => [it, selectImages(it.repositories!, name)] as const)
    .filter(([, matches]) => matches.length > 0);
  return found.length > 0 && found.every(([, all]) => all.length === 1)
    ? new Map(found.map(([member, [repository]]) => [member, repository]))
    : undefined;
}

/** Stages may use different names for the image, but the Applications of one stage may not. */
function findOnly(members: Member[]) {
  const nameOf = ({ repositories }: Member) => baseName(repositories![0]);
  const running = members.filter(it => it.repositories?.length);
  // In a new stage, Redis may have been synced before the component itself.
  const decided = running.filter(({ stage }) =>
    members.every(it => it.stage !== stage || it.repositories),
  );
  const isClear = decided.every(
    member =>
      (member.repositories!.length === 1 || member.hasOneTag) &&
      decided.every(
        it => it.stage !== member.stage || nameOf(it) === nameOf(member),
      ),
  );
  const chosen = running.filter(it => decided.map(nameOf).includes(nameOf(it)));
  return isClear && chosen.length > 0
    ? new Map(chosen.map(it => [it, it.repositories![0]]))
    : undefined;
}
