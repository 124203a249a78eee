import { formatList } from '@promotions/backstage-plugin-promotions-common/internal';
import {
  DraftAccess,
  DraftSpec,
} from '@promotions/backstage-plugin-promotions-node/internal';
import { GitSource } from '../argocdApi/inventory';
import {
  describeHealthMembers,
  locateTargets,
  Target,
  toolOf,
} from './buildStage';
import { Member } from './member';

const DEFAULT_BRANCH = 'main';
const DEFAULT_NAMESPACE = 'argocd';

type Keys = Record<string, string | undefined>;

/**
 * Drafts a team's own document. Unlike the generated one, it omits defaults, and has
 * the image and the files that a promotion needs, as far as the grants cover them.
 *
 * @param stages - the members of each stage, in the order of the stages
 */
export function draftSpec(
  stages: Array<{ name: string; members: Member[] }>,
  repositories: Map<Member, string>,
  access: DraftAccess,
): DraftSpec {
  const images = [...new Set(repositories.values())];
  // If the stages pull from several repositories, as with a mirror, it is
  // unknown which one receives the builds.
  const hasImage = images.length === 1 && access.mayPoll(images[0]);
  const drafts = stages.map(({ name, members }) => {
    const targets = locateTargets(members, repositories);
    const sources = findSources(targets, access);
    const stage = {
      name,
      ...draftPromotion(toolOf(members), targets, sources, hasImage),
      ...describeHealthMembers(members, targets),
    };
    return { stage, name, sources };
  });
  return {
    image: images.at(0),
    spec: {
      ...(hasImage && { image: images[0] }),
      stages: drafts.map(({ stage }) => stage),
    },
    notes: describeMissingKeys(drafts),
  };
}

/** Returns the source of each target, or none unless all are in one granted repository. */
function findSources(targets: Target[], access: DraftAccess): GitSource[] {
  const sources = targets.flatMap(({ member }) => member.source ?? []);
  const isUsable = sources.every(
    ({ repository, branch, path, tool }) =>
      repository === sources[0].repository &&
      branch === sources[0].branch &&
      tool === sources[0].tool &&
      access.mayFillIn(repository, path),
  );
  return isUsable && sources.length === targets.length ? sources : [];
}

function draftPromotion(
  uses: string,
  targets: Target[],
  sources: GitSource[],
  hasImage: boolean,
) {
  const rows = targets.map(({ object }, n): Keys => ({
    ...object,
    ...(hasImage && { revisionFrom: undefined }),
    path: sources[n]?.tool && sources[n].path,
  }));
  const varying = Object.keys(rows[0]).filter(key =>
    rows.some(it => it[key] !== rows[0][key]),
  );
  const labels = varying.filter(key =>
    rows.some((it, n) => it[key] !== targets[n].name),
  );
  const { path, ...object }: Keys = {
    ...rows[0],
    ...Object.fromEntries(
      varying.map(key => [
        key,
        `\${{ target.${labels.includes(key) ? `labels.${key}` : 'name'} }}`,
      ]),
    ),
  };
  if (uses === 'argocd' && object.namespace === DEFAULT_NAMESPACE) {
    delete object.namespace;
  }
  const { repository, branch, tool } = sources.at(0) ?? {};
  const hasSeveral = targets.length > 1;
  return {
    ...(hasSeveral && {
      targets: targets.map(({ name }, n) => ({
        name,
        ...(labels.length > 0 && {
          labels: Object.fromEntries(labels.map(key => [key, rows[n][key]])),
        }),
      })),
      requiredTargets: 'all',
    }),
    promotion: {
      strategy: 'external',
      ...(hasSeveral && { forEachTarget: true }),
      ...(repository && { repository }),
      ...(branch && branch !== DEFAULT_BRANCH && { branch }),
      ...(tool === 'Kustomize' && { kustomize: { path } }),
      [uses]: Object.fromEntries(Object.entries(object).filter(it => it[1])),
    },
  };
}

function describeMissingKeys(
  stages: Array<{ name: string; sources: GitSource[] }>,
): string[] {
  const listNames = (test: (source?: GitSource) => boolean) =>
    formatList(
      stages.filter(it => test(it.sources.at(0))).map(it => it.name),
      'or',
    );
  const charts = stages
    .flatMap(({ sources }) => sources)
    .filter(({ tool }) => tool === 'Helm')
    .map(({ path }) => path);
  const unknown = listNames(source => !source);
  const other = listNames(source => source !== undefined && !source.tool);
  return [
    unknown &&
      `To promote to ${unknown}, add \`repository\`, and \`kustomize\` or \`update\`. A grant must cover the files, and nothing in the cluster may override the image.`,
    other &&
      `To promote to ${other}, add \`kustomize\` or \`update\` for the file that has the version.`,
    charts.length > 0 &&
      `Argo CD renders Helm charts from ${formatList([
        ...new Set(charts),
      ])}. To promote, add \`update\` with the \`path\` of the values file, and \`set\` with the key that your chart reads.`,
    listNames(source => source !== undefined && !source.branch) &&
      `Argo CD follows the default branch. Add \`branch\` unless that is ${DEFAULT_BRANCH}.`,
  ].flatMap(note => note || []);
}
