import { z } from 'zod';
import { Fields, Schema, text, timestamp } from './fields';

const list = (what: string) => z.array(text).describe(what);

/** @public */
export const ownedRepositoryFields = {
  url: text.describe(
    'Address of a repository; with `/*` at the end, everything below.',
  ),
  branches: list(
    'Branches and tags, with the wildcards `*` and `?`. Default: all.',
  ).optional(),
  paths: list(
    'Files and folders, with the wildcards `*` and `**`. Default: the whole repository.',
  ).optional(),
};

/** A repository, or a part of one, that belongs to an environment. @public */
export type OwnedRepository = Fields<typeof ownedRepositoryFields>;

/** @public */
export const ownedHostFields = {
  host: text.describe('`host`, `host:port` or `*.host`.'),
  paths: list(
    'Paths of addresses, with the wildcards `*` and `**`, such as those of a namespace. Default: all.',
  ).optional(),
};

/** A host, or a part of what it offers, that belongs to an environment. @public */
export type OwnedHost = Fields<typeof ownedHostFields>;

/** @public */
export const clusterPartFields = {
  cluster: text.describe(
    'Name of a Kubernetes cluster, with the wildcards `*` and `?`.',
  ),
  namespaces: list('With the wildcards `*` and `?`. Default: all.').optional(),
  names: list(
    'Names of objects, with the wildcards `*` and `?`. Default: all.',
  ).optional(),
};

/** Kubernetes clusters, or a part of them, as granted or owned. @public */
export type ClusterPart = Fields<typeof clusterPartFields>;

/** What a step or source reaches in a Kubernetes cluster. @public */
export interface ClusterPlace {
  cluster: string;
  namespace: string;
  /** Of the one object; absent: anything in the namespace. */
  name?: string;
  /** Instead of `name`: objects are listed by label, then reached by name. */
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
    'Senders of deployment events. If there are any, only they report for its stages.',
  ),
};

/** What only the stages of an environment reach. @public */
export type OwnedPlaces = Fields<typeof ownedPlacesFields>;

const ownedPlaces: Schema<OwnedPlaces> = z.object(ownedPlacesFields);

/** @public */
export const environmentFields = {
  id: text.describe('`config:<name>` of one in the configuration.'),
  name: text,
  formerNames: list(
    'Names that it had before, oldest first. They still refer to it.',
  ).optional(),
  title: text.optional(),
  description: text.optional(),
  color: text.optional().describe('As in `#c62828`.'),
  entityRef: text
    .optional()
    .describe('Entity of the catalog that stands for it.'),
  owners: list('Groups and users who release there.'),
  owns: ownedPlaces,
  position: z
    .number()
    .describe(
      'Those that come later are stricter, and those of the configuration are stricter than all others.',
    ),
  source: z.enum(['configuration', 'database']),
  warnings: list('Possible mistakes in the declaration.').optional(),
  createdBy: text.optional(),
  createdAt: timestamp.optional(),
  updatedBy: text.optional(),
  updatedAt: timestamp.optional(),
};

/**
 * A part of the world outside, such as production, that belongs to
 * administrators. Only stages that belong to it reach what it owns, and they
 * are under its rules.
 *
 * @public
 */
export type Environment = Fields<typeof environmentFields>;

/** @public */
export const environmentSchema: Schema<Environment> =
  z.object(environmentFields);
