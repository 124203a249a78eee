import {
  acknowledge,
  Application,
  buildApplication,
  comparedStatus,
  failedStatus,
  hasRequest,
  healthStatus,
  syncedStatus,
} from '@promotions/testkit/kubernetes';
import { parse } from 'yaml';
import {
  applicationName,
  cloneUrl,
  DemoComponent,
  deployRepository,
  DemoTarget,
} from '../components';
import { GitPoller } from './GitPoller';
import { KubernetesApi } from './KubernetesApi';
import { FAILING_MESSAGE, Rollouts } from './Rollouts';
import { ClusterState, TargetState } from './state';

/**
 * Simulates Argo CD's controller without automated sync, as in the GitOps
 * recipe: compares each overlay with what runs, and syncs it on request.
 */
export class SimulatedArgoCd {
  constructor(
    private readonly options: {
      state: ClusterState;
      api: KubernetesApi;
      poller: GitPoller;
      rollouts: Rollouts;
      gitUrl: string;
    },
  ) {}

  /** Creates the component's Applications, or updates their repository's URL. */
  declare(component: DemoComponent): void {
    const repoURL = cloneUrl(this.options.gitUrl, deployRepository(component));
    for (const { stage, name: path } of component.targets) {
      const application = buildApplication(
        { component: component.name, stage },
        { repoURL, path },
      );
      this.options.api.patch(application.metadata.name, application);
    }
  }

  /** @returns whether an Application changed */
  async reconcile(component: DemoComponent): Promise<boolean> {
    const { state, poller } = this.options;
    // Read before the head, so that a refresh sees every earlier push.
    const applications = component.targets.map(target =>
      state.findApplication(applicationName(component, target))!,
    );
    const head = await poller.headOf(component);
    const changed = await Promise.all(
      component.targets.map(
        (target, index) =>
          head && this.#reconcile(component, target, applications[index], head),
      ),
    );
    return changed.includes(true);
  }

  async #reconcile(
    component: DemoComponent,
    target: DemoTarget,
    application: Application,
    head: string,
  ): Promise<boolean> {
    const { api, rollouts } = this.options;
    const state = this.options.state.target(component.name, target);
    const { metadata, operation, status } = application;
    const health = assessHealth(state);
    const isHealthCurrent = status?.health.status === health;
    const isCompared = status?.sync?.revision === head;
    if (isHealthCurrent && isCompared && !hasRequest(application)) {
      return false;
    }
    const compared = await this.#render(component, target, head);
    const requested = operation?.sync.revision
      ? await this.#render(component, target, operation.sync.revision)
      : compared;
    const problem = state.failing ? FAILING_MESSAGE : requested.problem;
    const synced =
      operation && !problem
        ? syncedStatus(application, requested, operation)
        : undefined;
    const images = (synced ?? status)?.summary?.images ?? [];
    const isWritten = api.patch(metadata.name, {
      ...acknowledge(application),
      status: {
        ...(!isHealthCurrent && healthStatus(health)),
        ...(operation &&
          problem &&
          failedStatus(application, requested, problem)),
        ...synced,
        ...comparedStatus(application, compared, images),
      },
    });
    if (isWritten && synced) {
      rollouts.start(component, target, requested.release);
    }
    return isWritten;
  }

  /** Reads the image of an overlay, instead of running Kustomize. */
  async #render(
    component: DemoComponent,
    target: DemoTarget,
    revision: string,
  ) {
    const text = await this.options.poller.read(component, target, revision);
    const { name, newTag = '', digest = '' } = parseImage(text) ?? {};
    return {
      revision,
      deployment: component.name,
      image: [`${name}:${newTag}`, digest].filter(Boolean).join('@'),
      release: {
        version: String(newTag),
        revision: digest.replace('sha256:', ''),
      },
      problem: newTag ? undefined : 'The overlay sets no image tag.',
    };
  }
}

function parseImage(
  overlay = '',
): Partial<Record<'name' | 'newTag' | 'digest', string>> | undefined {
  try {
    return parse(overlay).images[0];
  } catch {
    return undefined;
  }
}

function assessHealth({ running, rollout, broken }: TargetState): string {
  if (rollout) {
    return 'Progressing';
  }
  if (!running) {
    return 'Missing';
  }
  return broken ? 'Degraded' : 'Healthy';
}
