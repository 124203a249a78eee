import { repositoryName } from '@promotions/backstage-plugin-promotions-common';
import {
  ConditionReport,
  ConditionSource,
  createConditionSource,
  ForgeProvider,
  SourceContext,
} from '@promotions/backstage-plugin-promotions-node';
import { z } from 'zod';
import {
  FULL_COMMIT_HASH,
  repositoryKey,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { CheckQuery } from '../../planner/pass/checks';
import { commitsOf } from './repositories';
import { verdictOf } from './verdict';

const COMMIT_STATUS = 'commit-status';

const names = z.array(z.string().min(1).max(255)).min(1).max(100);

const schema = z
  .strictObject({
    repository: z
      .string()
      .optional()
      .describe(
        "Repository URL. In `gates`, defaults to the repositories of the version's commits.",
      ),
    ref: z
      .string()
      .max(255)
      .regex(
        /^(?![./])(?!.*(\.\.|\/\.))[^\s~^:?*[\\]+$/,
        'must be a commit, a branch or a tag',
      )
      .optional()
      .describe(
        "Commit, branch or tag. In `gates`, defaults to the version's commits.",
      ),
    required: names
      .optional()
      .describe('Names of the checks that must pass. Defaults to all checks.'),
    ignore: names.optional().describe('Names of checks to ignore.'),
  })
  .refine(({ ref, repository }) => !ref || repository, {
    path: ['ref'],
    message: 'requires `repository`',
  })
  .refine(({ required, ignore }) => !(required && ignore), {
    path: ['ignore'],
    message: 'cannot be combined with `required`. Remove one of them',
  });

type Context = SourceContext<z.infer<typeof schema>>;

const querySchema = z.object({ repository: z.string(), ref: z.string() });
const responseSchema = z.object({ asked: z.array(querySchema) });

type StatusQuery = z.infer<typeof querySchema>;

/** `commit-status`: whether the checks and pipelines of a commit have passed. */
export function commitStatusSource(
  forges: readonly ForgeProvider[],
): ConditionSource {
  return createConditionSource({
    uses: COMMIT_STATUS,
    description: 'Whether the checks and pipelines of a commit have passed',
    schema,
    needs: ({ repository }) => ({
      repositories: repository ? [repository] : [],
    }),
    probe: async context => {
      const queries = queriesOf(context);
      const reports = await Promise.all(
        queries.map(item => fetchVerdict(forges, context, item)),
      );
      const worst =
        reports.find(({ status }) => status === 'False') ??
        reports.find(({ status, pending }) => status !== 'True' && !pending) ??
        reports.find(({ pending }) => pending) ??
        reports[0];
      if (!worst) {
        const { repository } = context.config;
        return {
          status: 'False',
          reason: 'NoCommit',
          message: `The version has no commit${
            repository ? ` of ${repositoryName(repository)}` : ''
          }. Create versions with their commit, or set \`repository\` and \`ref\`.`,
        };
      }
      const response: z.infer<typeof responseSchema> = {
        asked: queries.map(({ repository, ref }) => ({
          repository: repositoryKey(repository),
          ref,
        })),
      };
      return { ...worst, response };
    },
  });
}

/**
 * Whether a new status of the commit may invalidate a response of this source.
 */
export function concernsCommit(
  response: unknown,
  key: string,
  commit: string,
): boolean {
  const { asked: queries = [] } = responseSchema.safeParse(response).data ?? {};
  return queries.some(
    ({ repository, ref }) =>
      repository === key && (ref === commit || !FULL_COMMIT_HASH.test(ref)),
  );
}

/**
 * Whether a gate queries this source for a version that includes the commit.
 */
export function queriesCommit(
  { check, freight }: CheckQuery,
  commit: string,
): boolean {
  return (
    check.uses === COMMIT_STATUS &&
    commitsOf(freight).some(item => item.commit === commit)
  );
}

function queriesOf({
  config: { repository, ref },
  candidate,
}: Context): StatusQuery[] {
  if (repository && ref) {
    return [{ repository, ref }];
  }
  if (!candidate) {
    throw new Error(
      `Outside \`gates\`, ${COMMIT_STATUS} requires \`repository\` and \`ref\`.`,
    );
  }
  return commitsOf(candidate)
    .filter(
      item =>
        !repository ||
        repositoryKey(item.repository) === repositoryKey(repository),
    )
    .map(item => ({
      repository: repository ?? item.repository,
      ref: item.commit,
    }));
}

async function fetchVerdict(
  forges: readonly ForgeProvider[],
  { outbound, signal, config }: Context,
  { repository: url, ref }: StatusQuery,
): Promise<ConditionReport> {
  const repository = await outbound.repository(url);
  const forge = forges.find(item => item.handles(repository.url));
  if (!forge?.statuses) {
    throw new Error(
      `No installed module can read statuses in ${repository.url}. Ask an administrator to install the module for its forge and to configure the integration of its host.`,
    );
  }
  const verdict = verdictOf(
    await forge.statuses({ repository, outbound, signal }, ref),
    config,
  );
  const name = FULL_COMMIT_HASH.test(ref) ? ref.slice(0, 7) : ref;
  return {
    ...verdict,
    message: `${name} of ${repositoryName(url)}: ${verdict.message}`,
  };
}
