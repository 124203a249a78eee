import { unique } from '../generate/lists';
import { repositoryOf } from './placeNames';
import { editDoubts } from './editDoubts';
import { findStages, withoutFixtures } from './findStages';
import { IMAGE_PLACEHOLDER } from './imageValues';
import { Artifact, Place, Request, Stage } from './model';
import { findSuspects, pathDoubts } from './pathDoubts';
import { Answer, toAnswer } from './question';

/** An answer, and whether it keeps a path or an edit that is in doubt. */
type Proposal = Answer & { isSuspect: boolean };

/**
 * Returns every doubt about these stages.
 *
 * @param places - those of the component's artifact
 * @param all - those of all artifacts
 */
export function findDoubts(
  stages: Stage[],
  places: Place[],
  all: Place[],
  request: Request,
) {
  const others = all.filter(it => !places.includes(it));
  return [
    ...pathDoubts(stages, places, request),
    ...editDoubts(stages, others, request).doubts,
  ];
}

/** Proposes the pipelines of one artifact, each with the doubts that choosing it accepts. */
export function findAnswers(
  choice: { artifact: Artifact; places: Place[] },
  all: Place[],
  request: Request,
): Proposal[] {
  const places = withoutFixtures(choice.places, request);
  const others = all.filter(it => !places.includes(it));
  return findStages(places, request).alternatives.flatMap(stages => {
    const artifact = findArtifact(stages, choice.artifact, request);
    if (!artifact) {
      return [];
    }
    const withImage = { ...request, image: artifact.repository };
    const { variants, address } = editDoubts(stages, others, withImage);
    return unique([...variants, stages]).map(variant => ({
      ...toAnswer(variant, { ...request, artifact }, address),
      warnings: findDoubts(variant, places, all, withImage).map(
        it => it.message,
      ),
      isSuspect:
        findSuspects(variant, request).suspects.length > 0 ||
        editDoubts(variant, others, withImage).doubts.some(it => !it.isSettled),
    }));
  });
}

/**
 * Returns the artifact of the first stage. Returns undefined if a common file
 * gives a stage another image, because a promotion would not copy the image there.
 */
function findArtifact(stages: Stage[], artifact: Artifact, request: Request) {
  if (artifact.chart || request.named.length > 0) {
    return artifact;
  }
  const fields = stages.flatMap(it => it.fields);
  const repository =
    request.image ?? repositoryOf(fields[0], request) ?? artifact.repository;
  const isConsistent = fields
    .filter(it => !it.repository)
    .every(it => (repositoryOf(it, request) ?? repository) === repository);
  return isConsistent ? { repository } : undefined;
}

/**
 * When the question is which image to use, reduces each doubtful proposal to its
 * `--image` option. With `--stage` options too, choosing the image would skip the next
 * question, which is about the stages.
 */
export function deferDoubts(proposals: Proposal[], request: Request): Answer[] {
  return proposals.map(proposal => {
    const { image } = proposal.options;
    const canDefer =
      image &&
      image !== IMAGE_PLACEHOLDER &&
      !request.image &&
      !request.named[0];
    return proposal.isSuspect && canDefer
      ? {
          ...proposal,
          label: `${image}: asks about the stages next`,
          options: { image, stage: [] },
          warnings: [],
        }
      : proposal;
  });
}
