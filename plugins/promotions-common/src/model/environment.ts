import { z } from 'zod';
import { Fields, Schema, text, timestamp } from './fields';

const list = (description: string) => z.array(text).describe(description);

/** @public */
export const ownedRepositoryFields = {
  url: text.describe(
    'Repository URL. A trailing `/*` matches all repositories under it.',
  ),
  branches: list(
    'Branches and tags, with the wildcards `*` and `?`. Default: all.',
  ).optional(),
  paths: list(
    'Files and directories, with the wildcards `*` and `**`. Default: the whole repository.',
  ).optional(),
};

/** A repository, or a part of one, that belongs to an environment. @public */
export type OwnedRepository = Fields<typeof ownedRepositoryFields>;

/** @public */
export const ownedHostFields = {
  host: text.describe('`host`, `host:port` or `*.host`.'),
  paths: list(
    'URL paths, such as those of a namespace, with the wildcards `*` and `**`. Default: all.',
  ).optional(),
};

/**
 * A host, or some of its paths, that belongs to an environment.
 *
 * @public
 */
export type OwnedHost = Fields<typeof ownedHostFields>;

/** @public */
export const clusterPartFields = {
  cluster: text.describe(
    'Name of a Kubernetes cluster, with the wildcards `*` and `?`.',
  ),
  namespaces: list(
    'Namespaces, with the wildcards `*` and `?`. Default: all.',
  ).optional(),
  names: list(
    'Names of objects, with the wildcards `*` and `?`. Default: all.',
  ).optional(),
};

/**
 * Kubernetes clusters, or a subset of their objects, in a grant or environment.
 *
 * @public
 */
export type ClusterPart = Fields<typeof clusterPartFields>;

/**
 * The Kubernetes objects that a step or source accesses.
 *
 * @public
 */
export interface ClusterPlace {
  cluster: string;
  namespace: string;
  /** Name of one object. If absent, any object in the namespace. */
  name?: string;
  /**
   * Label selector, instead of `name`. Objects are listed by label, then
   * accessed by name.
   */
  selector?: string;
}

const clusterPart: Schema<ClusterPart> = z.object(clusterPartFields);
const ownedRepository: Schema<OwnedRepository> = z.object(
  ownedRepositoryFields,
);
const ownedHost: Schema<OwnedHost> = z.object(ownedHostFields);

/** @public */
export const ownedPlacesFields = {
  repositories: z.array(ownedRepository),
  hosts: z.array(ownedHost),
  clusters: z.array(clusterPart).optional(),
  secrets: list('Names of secrets.'),
  topics: list('Topics of the events service.'),
  targets: list('Names of targets, with the wildcards `*` and `?`.'),
  senders: list(
    "Senders of deployment events. If any are listed, only they can report for the environment's stages.",
  ),
};

/**
 * The resources that only the stages of an environment can access.
 *
 * @public
 */
export type OwnedPlaces = Fields<typeof ownedPlacesFields>;

const ownedPlaces: Schema<OwnedPlaces> = z.object(ownedPlacesFields);

/** @public */
export const environmentFields = {
  id: text.describe(
    'Id, which is `config:<name>` if defined in the configuration.',
  ),
  name: text,
  formerNames: list(
    'Previous names, oldest first. They still refer to the environment.',
  ).optional(),
  title: text.optional(),
  description: text.optional(),
  color: text.optional().describe('Hex color, such as `#c62828`.'),
  entityRef: text
    .optional()
    .describe('Catalog entity that represents the environment.'),
  owners: list('Groups and users who release to the environment.'),
  owns: ownedPlaces,
  position: z
    .number()
    .describe(
      'Later environments are stricter, and configured environments are stricter than all others.',
    ),
  source: z.enum(['configuration', 'database']),
  warnings: list('Possible mistakes in the declaration.').optional(),
  createdBy: text.optional(),
  createdAt: timestamp.optional(),
  updatedBy: text.optional(),
  updatedAt: timestamp.optional(),
};

/**
 * A set of external resources that administrators manage, such as production.
 * Only its stages can access those resources, and its rules apply to them.
 *
 * @public
 */
export type Environment = Fields<typeof environmentFields>;

export const environmentSchema: Schema<Environment> =
  z.object(environmentFields);
