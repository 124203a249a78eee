import {
  coreServices,
  createBackendModule,
} from '@backstage/backend-plugin-api';
import {
  promotionsExtensionPoint,
  pullRequestsExtensionPoint,
  workingDirectory,
} from '@promotions/backstage-plugin-promotions-node';
import {
  assertSameVersion,
  checkoutServiceRef,
} from '@promotions/backstage-plugin-promotions-node/internal';
import { join } from 'node:path';
import { Forges } from './forges/Forges';
import { readInterval } from './forges/interval';
import { createPullRequestSource } from './forges/pullRequestSource';
import { BranchCopies } from './git/BranchCopies';
import { createCheckOut } from './git/createCheckOut';
import { SpareCheckouts } from './git/SpareCheckouts';
import { createGitHistory } from './histories/gitHistory';
import { PushQueue } from './push/PushQueue';
import { readCommitters } from './signing/committers';
import { createGitSource } from './sources/gitSource';
import { RepositoryCache } from './sources/RepositoryCache';
import { readGitLimits } from './git/limits';
import { gitClearRunner } from './steps/clear';
import { createGitCloneRunner } from './steps/clone';
import { createGitCommitRunner } from './steps/commit';
import { createMergePrRunner } from './steps/mergePr';
import { createOpenPrRunner } from './steps/openPr';
import { createGitPushRunner } from './steps/push';
import { createGitTagRunner } from './steps/tag';
import { createWaitForPrRunner } from './steps/waitForPr';

/**
 * Adds the steps `git-clone`, `git-clear`, `git-commit`, `git-push`, `git-tag`,
 * `git-open-pr`, `git-wait-for-pr` and `git-merge-pr`, and the freight source
 * `git`. The pull request steps need a forge module that registers a provider
 * with `pullRequestsExtensionPoint`.
 *
 * @public
 */
export const promotionsModuleGit = createBackendModule({
  pluginId: 'promotions',
  moduleId: 'git',
  register(reg) {
    assertSameVersion();
    const forges = new Forges();
    reg.registerExtensionPoint(pullRequestsExtensionPoint, forges);
    reg.registerInit({
      deps: {
        checkout: checkoutServiceRef,
        config: coreServices.rootConfig,
        logger: coreServices.logger,
        promotions: promotionsExtensionPoint,
      },
      async init({ checkout, config, logger, promotions }) {
        const committerFor = readCommitters(config, logger);
        const limits = readGitLimits(config);
        checkout.checkOut = createCheckOut(limits);
        forges.intervalMs = readInterval(config);
        const cache = new RepositoryCache(
          join(workingDirectory(config), 'git-cache'),
          limits,
        );
        const queue = new PushQueue();
        promotions.addStepRunner(
          createGitCloneRunner(limits, {
            committerFor,
            copies: new BranchCopies(cache.folder),
            spares: new SpareCheckouts(cache.folder),
            arrivals: queue.arrivals,
          }),
          gitClearRunner,
          createGitCommitRunner(committerFor),
          createGitPushRunner(committerFor, queue, forges),
          createGitTagRunner(committerFor),
          createOpenPrRunner(forges),
          createWaitForPrRunner(forges),
          createMergePrRunner(forges),
        );
        promotions.addConditionSource(createPullRequestSource(forges));
        promotions.addFreightSource(createGitSource(cache));
        promotions.addCommitHistory?.(createGitHistory(cache, forges));
      },
    });
  },
});
