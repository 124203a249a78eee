import { grantedCall } from '@promotions/testkit/forges';
import { FakeGithub, TOKEN } from './FakeGithub';

/** The way to the fake, as it is where everything is granted. */
export function forgeCall(
  github: FakeGithub,
  change: { url?: string; token?: string | null } = {},
) {
  const { url = github.git.cloneUrl('deploy'), token = TOKEN } = change;
  return grantedCall(url, token);
}
