import { handleAdmin } from '@promotions/testkit/http';
import { SimulatedArgoCdApi } from '@promotions/testkit/kubernetes';
import { IncomingMessage, ServerResponse } from 'node:http';
import { ClusterState } from '../cluster/state';
import { bumpImage, hostedApplications } from './applications';
import { sendHostedPage } from './page';

/** A second simulated Argo CD, below `/argocd`, that Promotions reads only through its REST API. */
export class HostedArgoCd {
  readonly #api = new SimulatedArgoCdApi({ token: 'not-a-real-token' });

  constructor(private readonly state: ClusterState) {
    hostedApplications.forEach(options => this.#api.put(options));
    state.hosted.forEach(stored => this.#api.restore(stored));
    state.hosted = this.#api.snapshot();
  }

  async serve(req: IncomingMessage, res: ServerResponse): Promise<void> {
    const [, , kind, name] = (req.url ?? '').split('/');
    if (kind === 'api') {
      this.#api.serve(req, res);
    } else if (kind === 'admin' && req.method === 'POST') {
      await handleAdmin(req, res, name, {
        administer: (action, { application }) =>
          this.apply(action, String(application)),
        pageOf: () => '/argocd',
      });
    } else {
      sendHostedPage(res, this.state.hosted);
    }
  }

  /** @param action - `release` deploys the next version; `break` and `fix` set the health */
  async apply(action: string, name: string): Promise<string> {
    const entry = this.state.hosted.find(it => it.options.name === name);
    if (!entry) {
      throw new Error(`Unknown Application "${name}".`);
    }
    if (action === 'release') {
      this.#api.release(name, entry.options.images.map(bumpImage));
    } else if (action === 'break' || action === 'fix') {
      this.#api.update(name, {
        health: action === 'fix' ? 'Healthy' : 'Degraded',
        ...(action === 'fix' && { crashesOver: undefined }),
      });
    } else {
      throw new Error(`Unknown action "${action}".`);
    }
    this.state.hosted = this.#api.snapshot();
    await this.state.save();
    return `${name} was updated.`;
  }
}
