import { GIT_STEP } from '../../document/gitSteps';
import { expressionsIn } from '../../document/referencedPlaces';
import { repositoryKey } from '../../lib/forges/addresses';
import { formatList } from '../../lib/sentences';
import {
  Artifact,
  Freight,
  Requirement,
  Stage,
  StepDefinition,
} from '../../model';

/** Returns the artifacts that their source does not have, unless a user has allowed that. */
export function listMissingArtifacts({ artifacts, missing }: Freight) {
  return missing && !missing.allowedBy
    ? artifacts.filter(it => includesArtifact(missing.artifacts, it))
    : [];
}

/** Compares by kind and name, which identify an artifact within its freight. */
export function includesArtifact(
  list: ReadonlyArray<{ kind: string; name: string }>,
  { kind, name }: Artifact,
): boolean {
  return list.some(it => it.kind === kind && it.name === name);
}

/**
 * Whether a stage deploys the commits among the artifacts. Beside an image or a
 * chart, a commit that no step reads only says what they were built from.
 */
export function deploysCommits(stage: Stage, artifacts: Artifact[]): boolean {
  return (
    !artifacts.some(({ kind }) => kind === 'image' || kind === 'chart') ||
    expressionsIn(stage.promotion.steps).some(({ expression }) =>
      /\bcommits\b/.test(expression),
    ) ||
    stage.promotion.steps.some(step => checksOutCommit(step, artifacts))
  );
}

/**
 * Whether the step clones one of the freight's commits. A URL with an expression is not known
 * before the step runs, so it is assumed to match.
 */
function checksOutCommit(step: StepDefinition, artifacts: Artifact[]): boolean {
  if (step.uses !== GIT_STEP.clone || !step.with.fromFreight) {
    return false;
  }
  const url = String(step.with.url);
  return artifacts.some(
    it =>
      it.kind === 'commit' &&
      (url.includes('${{') ||
        repositoryKey(url) === repositoryKey(it.repository)),
  );
}

/** Returns a sentence such as "The image acme/shop:1.2.0 does not exist." */
export function describeMissingArtifacts(artifacts: Artifact[]): string {
  const verb = artifacts.length === 1 ? 'does' : 'do';
  return `The ${formatList(artifacts.map(fullName))} ${verb} not exist.`;
}

function fullName(artifact: Artifact): string {
  switch (artifact.kind) {
    case 'image': {
      const { repository, tag, digest } = artifact;
      return `image ${repository}${digest ? `@${digest}` : `:${tag}`}`;
    }
    case 'chart':
      return `chart ${artifact.repository}:${artifact.version}`;
    case 'commit':
      return `commit ${artifact.commit.slice(0, 8)} in ${artifact.repository}`;
    default:
      return `artifact ${artifact.name}`;
  }
}

/** Builds the `origin` requirement of freight that waits for artifacts. */
export function toArtifactWait(
  freight: Freight,
  artifacts: Artifact[],
): Requirement {
  const pronoun = artifacts.length === 1 ? 'it is' : 'they are';
  return {
    id: 'origin',
    kind: 'origin',
    status: 'Waiting',
    message: `${describeMissingArtifacts(
      artifacts,
    )} Waiting until ${pronoun} pushed.`,
    since: freight.missing?.since,
  };
}

/** Whether the requirement waits for artifacts. In no other case does `origin` wait. */
export function isArtifactWait({ kind, status }: Requirement): boolean {
  return kind === 'origin' && status === 'Waiting';
}
