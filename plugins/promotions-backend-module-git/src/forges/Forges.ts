import { StepProblem } from '@promotions/backstage-plugin-promotions-common';
import { isRollbackPromotion } from '@promotions/backstage-plugin-promotions-common/internal';
import {
  ForgeCall,
  PullRequestProvider,
  PullRequestsExtensionPoint,
  StepContext,
  TerminalError,
} from '@promotions/backstage-plugin-promotions-node';
import { resolveAccess } from '../git/remote';
import { DEFAULT_INTERVAL_MS } from './interval';

/** A pull request provider and the call context for one repository. */
export interface Forge {
  provider: PullRequestProvider;
  call: ForgeCall;
}

/** Registry of the pull request providers that modules have added. */
export class Forges implements PullRequestsExtensionPoint {
  readonly #providers: PullRequestProvider[] = [];
  /** Polling interval for pull requests. */
  intervalMs = DEFAULT_INTERVAL_MS;

  addProvider(...providers: PullRequestProvider[]): void {
    for (const provider of providers) {
      if (this.#providers.some(({ name }) => name === provider.name)) {
        throw new Error(
          `Duplicate pull request provider "${provider.name}". Remove one of the modules that register it.`,
        );
      }
      this.#providers.push(provider);
    }
  }

  /**
   * Reports a problem if no provider handles the repository, or if the provider
   * lacks an option of the step.
   */
  problems(
    repository: string,
    options: { labels?: string[]; reviewers?: string[] } = {},
  ): StepProblem[] {
    // Invalid and unresolved URLs are reported when the step runs.
    if (!URL.canParse(repository)) {
      return [];
    }
    const provider = this.providerOf(repository);
    if (!provider) {
      return [{ path: ['repository'], message: this.#refusal(repository) }];
    }
    const supported = {
      labels: provider.addLabels,
      reviewers: provider.requestReviews,
    };
    return (['labels', 'reviewers'] as const)
      .filter(key => options[key]?.length && !supported[key])
      .map(key => ({
        path: [key],
        message: `The pull request provider "${provider.name}" does not support ${key}. Remove \`${key}\`.`,
      }));
  }

  /**
   * @throws TerminalError if no provider handles the repository or no grant
   * covers it
   */
  async connect(
    {
      outbound,
      signal,
      promotion,
    }: Pick<StepContext<unknown>, 'outbound' | 'signal' | 'promotion'>,
    url: string,
  ): Promise<Forge> {
    const repository = await resolveAccess(outbound, url);
    const provider = this.providerOf(repository.url);
    if (!provider) {
      throw new TerminalError(this.#refusal(repository.url));
    }
    const isRollback = isRollbackPromotion(promotion);
    return { provider, call: { repository, outbound, signal, isRollback } };
  }

  providerOf(repository: string): PullRequestProvider | undefined {
    return this.#providers.find(provider => provider.handles(repository));
  }

  #refusal(repository: string): string {
    const installed = this.#providers.map(({ name }) => name).join(', ');
    return `No pull request provider for ${repository}. Ask an administrator to install the module for its forge and configure the integration for ${
      new URL(repository).host
    } (installed: ${installed || 'none'}).`;
  }
}
