import type { StageDocument } from '@promotions/backstage-plugin-promotions-common';
import { Needs, UNKNOWN_FILE } from '../../generate/Needs';
import { SourceNode } from '../SourceNode';
import { Marker, pathInRepository } from './markers';

const VERSION = '${{ freight.version }}';
const FORGES = ['github', 'gitlab', 'azure-devops', 'bitbucket-server'];

interface Context {
  stage: string;
  needs: Needs;
  /** The marker that Weave GitOps updates for this environment. */
  markerId: string;
  markers: Marker[];
}

type Promotion = NonNullable<StageDocument['promotion']>;

interface Update {
  path: string;
  document?: Record<string, string>;
  set: Record<string, string>;
}

export function translatePromotion(
  node: SourceNode,
  context: Context,
): Partial<StageDocument> {
  // Early releases had the strategy's keys directly under `promotion`.
  const strategy = node.get('strategy').exists ? node.get('strategy') : node;
  const isManual = node.get('manual').boolean();
  const hmacSecret = strategy.get('secretRef');
  if (hmacSecret.exists) {
    hmacSecret.ignore();
    hmacSecret.changed(
      'The webhook secret is not needed: Promotions watches the clusters, and users approve in Backstage.',
    );
  }
  const promotion = translateStrategy(strategy, context);
  if (promotion) {
    context.needs.add({ type: 'autoPromotion', stage: context.stage });
  }
  return {
    ...(isManual && { gates: [{ name: 'approval', approval: { count: 1 } }] }),
    ...(promotion && { promotion }),
  };
}

function translateStrategy(
  strategy: SourceNode,
  context: Context,
): Promotion | undefined {
  const pullRequest = strategy.get('pull-request');
  const notification = strategy.get('notification');
  if (pullRequest.exists) {
    return translatePullRequest(pullRequest, context);
  }
  if (!notification.exists) {
    return strategy.untranslated(
      'Expected the strategy `pull-request` or `notification`.',
    );
  }
  notification.ignore();
  notification.changed(
    "The promotion notifies the component's owners instead of emitting a Flux event. If an Alert starts a CI job, replace the strategy with an `http` step that starts it.",
  );
  return { strategy: 'notification' };
}

function translatePullRequest(
  node: SourceNode,
  context: Context,
): Promotion | undefined {
  const { stage, needs } = context;
  const repository = readUrl(node.get('url').required());
  const branch = node.either('baseBranch', 'branch').string() ?? 'main';
  const forge = node.get('type').string() ?? 'github';
  if (!FORGES.includes(forge)) {
    node
      .get('type')
      .untranslated(
        `Pull requests on ${forge} are not built in. Install a module for it, or use \`strategy: commit\`.`,
      );
  }
  const secret = node.get('secretRef', 'name').string();
  if (!repository) {
    return undefined;
  }
  needs.add({ type: 'repository', url: repository, branches: [branch], stage });
  needs.add({
    type: 'note',
    text: `Pull requests in ${repository} need the ${forge} module and a token.${
      secret ? ` Today, the token is in the Secret ${secret}.` : ''
    }`,
  });
  const updates = readUpdates(node, context);
  if (updates.length === 1 && !updates[0].document) {
    return { strategy: 'pull-request', repository, branch, update: updates[0] };
  }
  return {
    steps: [
      { uses: 'git-clone', with: { url: repository, branch } },
      ...updates.map(update => ({ uses: 'yaml-update', with: { ...update } })),
      { uses: 'git-commit' },
      { uses: 'git-push', with: { generateTargetBranch: true } },
      {
        uses: 'git-open-pr',
        id: 'pr',
        with: { repository, targetBranch: branch },
      },
      {
        uses: 'git-wait-for-pr',
        with: { repository, number: '${{ outputs.pr.number }}' },
      },
    ],
  };
}

/** Credentials in the URL are removed, because the document is not secret. */
function readUrl(node: SourceNode): string | undefined {
  const url = node.string();
  if (url !== undefined && !/^https?:\/\//.test(url)) {
    return node.untranslated('Expected an HTTP or HTTPS URL.');
  }
  return url?.replace(/(?<=^https?:\/\/)[^/]*@/, '');
}

/** Returns one update for each marked resource. */
function readUpdates(node: SourceNode, context: Context): Update[] {
  const { stage, markerId, markers } = context;
  if (markers.length === 0) {
    node
      .get('url')
      .untranslated(
        `No imported file has the marker {"$promotion": "${markerId}"}. Import again with the manifests of this repository, or set \`update\` of ${stage} yourself.`,
      );
    return [
      { path: UNKNOWN_FILE, set: { 'spec.chart.spec.version': VERSION } },
    ];
  }
  const updates = new Map<string, Update>();
  for (const { file, key, document } of markers) {
    const found = pathInRepository(file);
    if (!found) {
      node.changed(
        `${file} is not in a git checkout. Make its path in the document relative to the root of the repository.`,
      );
    }
    const path = found ?? file.replace(/^\/+/, '');
    const id = JSON.stringify([path, document]);
    const set = { ...updates.get(id)?.set, [key]: VERSION };
    updates.set(id, { path, ...(document && { document }), set });
  }
  return [...updates.values()];
}
