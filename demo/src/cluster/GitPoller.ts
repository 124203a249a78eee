import { Repositories } from '@promotions/testkit/git';
import {
  DemoComponent,
  deployRepository,
  DemoTarget,
  versionFile,
} from '../components';

/** The values file of one target at the head commit. */
export interface ValuesFile {
  target: string;
  /** Undefined if the file does not exist. */
  content?: string;
  /** The head commit. */
  commit: string;
}

/** Polls the deployment repositories, and reads the files of those that changed. */
export class GitPoller {
  private readonly heads = new Map<string, string>();

  constructor(private readonly repositories: Repositories) {}

  /** Returns an empty list if the branch has not moved. */
  async poll(component: DemoComponent): Promise<ValuesFile[]> {
    const head = await this.headOf(component);
    if (!head || head === this.heads.get(component.name)) {
      return [];
    }
    const files = await Promise.all(
      component.targets.map(async target => ({
        target: target.name,
        commit: head,
        content: await this.read(component, target, head),
      })),
    );
    this.heads.set(component.name, head);
    return files;
  }

  headOf(component: DemoComponent): Promise<string | undefined> {
    return this.repositories.resolve(deployRepository(component), 'main');
  }

  /** Reads the file that names a target's version. */
  async read(
    component: DemoComponent,
    target: DemoTarget,
    commit: string,
  ): Promise<string | undefined> {
    const repository = deployRepository(component);
    const path = versionFile(component, target);
    const file = await this.repositories.file(repository, commit, path);
    return file?.content.toString();
  }
}
