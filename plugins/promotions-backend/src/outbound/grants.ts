import { ClusterPart } from '@promotions/backstage-plugin-promotions-common';
import { EntityFilter } from '@promotions/backstage-plugin-promotions-common/internal';

/** A granted repository, or all repositories below a path. */
interface GrantedRepositoryConfig {
  url: string;
  /** Patterns of the files that git steps may change. Defaults to none. */
  paths?: string[];
  /** Name pattern of the forge environments that promotions are reported to. */
  deployments?: string;
  /** Whether steps may merge pull requests past the branch rules. */
  allowBypass?: boolean;
  /** Whether steps may push images and charts. */
  allowRegistryPush?: boolean;
  allowLoopback: boolean;
  credentials?: { username: string; password: string };
}

interface GrantedHostConfig {
  host: string;
  allowLoopback: boolean;
}

/** The resources that the pipelines of the selected entities may access. */
export interface Grant {
  name: string;
  entities: EntityFilter;
  /** If omitted, the grant applies to all stages. */
  environments?: string[];
  repositories: GrantedRepositoryConfig[];
  hosts: GrantedHostConfig[];
  /** Names of configured secrets. */
  secrets: string[];
  /** Topics of the events service that steps may publish to. */
  topics?: string[];
  clusters?: ClusterPart[];
}

export interface GrantOptions {
  grants: Grant[];
  /** Secret values by name. A pipeline gets only those that its grants list. */
  secrets: ReadonlyMap<string, string>;
}
