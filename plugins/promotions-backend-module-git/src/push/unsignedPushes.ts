import { repositoryName } from '@promotions/backstage-plugin-promotions-common';
import { StepContext } from '@promotions/backstage-plugin-promotions-node';
import { Forges } from '../forges/Forges';
import { CommitterFor } from '../git/identity';

type Context = Pick<
  StepContext<unknown>,
  'outbound' | 'signal' | 'declaredPushes'
>;

/** Describes a direct push of the stage that lacks a required signature. */
export async function describeUnsignedPush(
  forges: Forges,
  committerFor: CommitterFor,
  context: Context,
): Promise<string | undefined> {
  const direct = (context.declaredPushes?.() ?? []).filter(
    ({ repository, isProposal }) =>
      !isProposal && forges.providerOf(repository)?.branchRequiringSignatures,
  );
  for (const { repository, branch } of direct) {
    if ((await committerFor(repository)).sign) {
      continue;
    }
    const { provider, call } = await forges.connect(context, repository);
    const name = await provider.branchRequiringSignatures?.(call, branch);
    if (name) {
      return `Branch "${name}" of ${repositoryName(
        repository,
      )} requires signed commits, so it will reject the push. Ask an administrator for a key in \`promotions.git.signing\`, or use \`strategy: pull-request\` with a GitHub App.`;
    }
  }
  return undefined;
}
