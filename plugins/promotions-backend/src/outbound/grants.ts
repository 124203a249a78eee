import { ClusterPart } from '@promotions/backstage-plugin-promotions-common';
import { EntityFilter } from '@promotions/backstage-plugin-promotions-common/engine';

/** One repository, or all below a path, that pipelines may reach. */
export interface GrantedRepositoryConfig {
  url: string;
  /** Pattern for the names of the environments in which its forge shows promotions. */
  deployments?: string;
  allowLoopback: boolean;
  credentials?: { username: string; password: string };
}

/** A host that pipelines may reach. */
export interface GrantedHostConfig {
  host: string;
  allowLoopback: boolean;
}

/** What the pipelines of some entities may reach. */
export interface Grant {
  name: string;
  entities: EntityFilter;
  /** Absent: for all stages. */
  environments?: string[];
  repositories: GrantedRepositoryConfig[];
  hosts: GrantedHostConfig[];
  /** Names of secrets, all of which there are. */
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
