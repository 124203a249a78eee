import { Freight } from '@promotions/backstage-plugin-promotions-common';

export interface ReleaseOptions {
  stage: string;
  /** One freight, or the members of a set. */
  members: Freight[];
  /** `observe` waits for a policy or a user to promote. */
  mode: 'promote' | 'rollback' | 'observe';
  /** Whether it is enough that the stage verified the version earlier. */
  isIntermediate?: boolean;
  /** The promotion to follow, if the command has already created it. */
  promotionId?: string;
  wait?: boolean;
  request?: boolean;
  force?: boolean;
  /** If false, deploys an older version without marking the newer one as rolled back. */
  mark?: boolean;
  sourceHead?: boolean;
  reason?: string;
  /** The reviewed plan. Confirms a waiting request whose plan has changed. */
  plan?: string;
}

/** Returns the fields of the request that say what may happen to a newer version. */
export function goalFields({ mode, force, mark }: ReleaseOptions): {
  rollback?: boolean;
  mark?: false;
} {
  const unmarked = mark === false ? { mark } : {};
  if (mode === 'rollback') {
    return { rollback: true, ...unmarked };
  }
  // A CI job that runs late must not replace a newer version, unless it uses `--force`
  // or `--no-mark`.
  return force || mark === false ? unmarked : { rollback: false };
}
