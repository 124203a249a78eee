import { grantedCall } from '@promotions/testkit/forges';
import { TestGithub, TOKEN } from '@promotions/testkit/github';

/** A call to the simulated GitHub with everything granted. */
export function forgeCall(
  github: TestGithub,
  change: { url?: string; token?: string | null } = {},
) {
  const { url = github.cloneUrl, token = TOKEN } = change;
  return grantedCall(url, token);
}
