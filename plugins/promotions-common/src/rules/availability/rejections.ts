import { artifactKeys, shipsAllOf } from '../../versions/sameRelease';
import { FreightWithStatus, Rejection, Stage } from '../../model';
import { groups } from '../../lib/StageGroups';

/** A rejection that blocks freight from a stage. */
export interface ApplyingRejection extends Rejection {
  /** The rejected freight, if it is a different one with the same artifacts. */
  of?: FreightWithStatus;
}

/** Names the version whose rejection applies, because only that one can be withdrawn. */
export function sameArtifactsNote({ alias }: FreightWithStatus): string {
  return `It has the same artifacts as ${alias}.`;
}

type StageIdentity = Pick<Stage, 'name' | 'environment'>;

/** Whether a rejection names the stage or its environment. */
export function isRejectedFor(
  stage: StageIdentity,
  rejection: Rejection,
): boolean {
  const { stage: name = stage.name, environments = [] } = rejection;
  return (
    name === stage.name ||
    (stage.environment !== undefined &&
      environments.includes(stage.environment))
  );
}

/**
 * Finds rejections by artifact and environment, so that they survive renames.
 */
export class Rejections {
  readonly #byKey: Map<string, FreightWithStatus[]>;
  readonly #stages: readonly Stage[];

  constructor(freight: readonly FreightWithStatus[], stages: readonly Stage[]) {
    const rejected = freight.filter(
      ({ status }) => status.rejections.length > 0,
    );
    this.#byKey = groups(rejected, item => artifactKeys(item).flat());
    this.#stages = stages;
  }

  find(
    stage: StageIdentity,
    freight: FreightWithStatus,
  ): ApplyingRejection | undefined {
    const applies = (rejection: Rejection) =>
      isRejectedFor(stage, rejection) ||
      this.#mayBeRenamedTo(stage, freight, rejection);
    const own = freight.status.rejections.find(applies);
    if (own || this.#byKey.size === 0) {
      return own;
    }
    for (const key of artifactKeys(freight).flat()) {
      for (const other of this.#byKey.get(key) ?? []) {
        const rejection =
          other.id !== freight.id &&
          shipsAllOf(freight, other) &&
          other.status.rejections.find(applies);
        if (rejection) {
          return { ...rejection, of: other };
        }
      }
    }
    return undefined;
  }

  /**
   * If the stage and environment of a rejection no longer exist, any stage that
   * has not verified the freight could be the renamed one.
   */
  #mayBeRenamedTo(
    stage: StageIdentity,
    { status }: FreightWithStatus,
    rejection: Rejection,
  ): boolean {
    return (
      !Object.hasOwn(status.verifiedIn, stage.name) &&
      !this.#stages.some(other => isRejectedFor(other, rejection))
    );
  }
}
