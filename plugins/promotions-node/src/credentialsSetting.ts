import type { ForgePauses } from './ForgePauses';
import { GrantedRepository } from './outbound';

/** A repository as the backend grants it. */
export interface ResolvedRepository extends GrantedRepository {
  /** The key of the configuration that supplied the credentials, unless a grant did. */
  integrationKey?: string;
  /** The backend's rate limit pauses, which all clients of a forge's API obey. */
  pauses?: ForgePauses;
  /**
   * Whether the stage's environment owns some files on the branch. If so, pass the changed
   * paths to `refusal`, which records a write to those files.
   */
  ownsFilesOn?(branch: string): boolean;
}

/** Names the setting that has the credentials of a repository. */
export function describeCredentials({
  url,
  integrationKey,
}: ResolvedRepository): string {
  return integrationKey
    ? `the credentials for ${new URL(url).host} in \`${integrationKey}\``
    : "the grant's credentials";
}
