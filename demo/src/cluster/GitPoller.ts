import { DemoComponent, deployRepository } from '../components';

/** The values file of one target at the head commit. */
export interface ValuesFile {
  target: string;
  /** Undefined if the file does not exist. */
  content?: string;
  /** The head commit. */
  commit: string;
}

const TIMEOUT_MS = 5_000;

/** Polls the deployment repositories, and reads the files of those that changed. */
export class GitPoller {
  private readonly heads = new Map<string, string>();

  constructor(private readonly gitUrl: string) {}

  /** Returns an empty list if the branch has not moved. */
  async poll(component: DemoComponent): Promise<ValuesFile[]> {
    const repository = deployRepository(component);
    const head = await this.headOf(repository);
    if (!head || head === this.heads.get(repository)) {
      return [];
    }
    const files = await Promise.all(
      component.targets.map(async ({ name }) => ({
        target: name,
        commit: head,
        content: await this.read(repository, head, `${name}/values.yaml`),
      })),
    );
    this.heads.set(repository, head);
    return files;
  }

  private async headOf(repository: string): Promise<string | undefined> {
    const response = await this.get(`/git/${repository}.git/refs/heads/main`);
    return response.ok ? response.text() : undefined;
  }

  private async read(
    repository: string,
    commit: string,
    path: string,
  ): Promise<string | undefined> {
    const response = await this.get(`/raw/${repository}/${commit}/${path}`);
    return response.ok ? response.text() : undefined;
  }

  private async get(path: string): Promise<Response> {
    const response = await fetch(`${this.gitUrl}${path}`, {
      signal: AbortSignal.timeout(TIMEOUT_MS),
    });
    if (!response.ok && response.status !== 404) {
      throw new Error(`The git server responded with HTTP ${response.status}.`);
    }
    return response;
  }
}
