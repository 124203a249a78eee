import { Cache } from '@promotions/backstage-plugin-promotions-node/internal';
import { createHash } from 'node:crypto';
import {
  Environment,
  Stage,
  ClusterPlace,
  Pipeline,
} from '@promotions/backstage-plugin-promotions-common';
import {
  entityName,
  formatList,
  placesNamed,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { describeClusterResource } from '../clusters';
import {
  ownsAnythingOn,
  ownsCluster,
  ownsPart,
  ownsRepository,
  ownsTopic,
  ownsUrl,
  findReferencedResource,
} from './ownership';
import { stageIn } from './currentNames';

/** The pipeline of a stage, as expressions see it. */
export interface PipelineIdentity {
  id: string;
  name: string;
  entityRef: string;
}

/** A stage's environment, and why it belongs to it. */
export interface Membership {
  environment: Environment;
  /** Undefined if the document declares the environment. */
  reason?: string;
}

/** A pipeline whose stages have been assigned to environments. */
export interface AssignedPipeline {
  pipeline: Pipeline;
  /** Keyed by stage name. */
  memberships: ReadonlyMap<string, Membership>;
}

/** A change to the files of a branch or tag. */
interface RepositoryChange {
  url: URL;
  branch: string;
  /** If omitted, any file may change. */
  paths?: readonly string[];
}

/** An error message, or undefined if access is allowed. */
type Refusal = string | undefined;

/** Access checks for the resources that environments own. */
export interface EnvironmentReach {
  url(url: URL): Refusal;
  repository(url: URL): Refusal;
  change(change: RepositoryChange): Refusal;
  secret(name: string): Refusal;
  topic(topic: string): Refusal;
  cluster(place: ClusterPlace): Refusal;
}

/** The environments that administrators have declared. */
export class Environments {
  /**
   * Cached, because computing it is slower than many engine passes and stages
   * rarely change.
   */
  readonly #cache = new Cache<{ membership?: Membership }>();
  /** Configured environments come first, regardless of position. */
  readonly #strictestFirst: readonly Environment[];

  /** @param all - In the order of their positions. */
  constructor(readonly all: readonly Environment[]) {
    this.#strictestFirst = [
      ...all.filter(({ source }) => source !== 'configuration'),
      ...all.filter(({ source }) => source === 'configuration'),
    ].reverse();
  }

  /** Finds an environment by its current name, or else by a former one. */
  find(name: string | undefined): Environment | undefined {
    return name === undefined
      ? undefined
      : (this.#strictestFirst.find(environment => environment.name === name) ??
          this.all.find(({ formerNames }) => formerNames?.includes(name)));
  }

  /** Lists the environments that take precedence over this one, strictest first. Without one, all. */
  listStricter(environment: Environment | undefined): readonly Environment[] {
    const position = this.#strictestFirst.findIndex(it => it === environment);
    return this.#strictestFirst.slice(0, position < 0 ? undefined : position);
  }

  /** Returns the current name for a former one, and other names unchanged. */
  currentName<T extends string | undefined>(name: T): string | T {
    return this.find(name)?.name ?? name;
  }

  /** Returns the current and former names of all environments. */
  names(): Set<string> {
    return new Set(
      this.all.flatMap(({ name, formerNames = [] }) => [name, ...formerNames]),
    );
  }

  /** Returns the names together with every other name of their environments. */
  withAliases(names: Iterable<string | undefined>): Set<string | undefined> {
    const current = new Set([...names].map(name => this.currentName(name)));
    const aliases = [...this.names()].filter(name =>
      current.has(this.currentName(name)),
    );
    return new Set([...current, ...aliases]);
  }

  /**
   * Returns the strictest of the stage's declared environment and those whose
   * resources it uses.
   */
  of(stage: Stage, pipeline: PipelineIdentity): Membership | undefined {
    if (this.all.length === 0) {
      return undefined;
    }
    const key = createHash('sha256')
      .update(JSON.stringify([stage, pipeline]))
      .digest('base64');
    const cache = this.#cache.get(key) ?? {
      membership: this.#find(stage, pipeline),
    };
    // Only the reason counts toward the entry's size, because all entries share the environments.
    this.#cache.set(key, cache, cache.membership?.reason?.length ?? 0);
    return cache.membership;
  }

  #find(stage: Stage, pipeline: PipelineIdentity): Membership | undefined {
    const named = placesNamed(stage, pipeline);
    const declared = this.find(stage.environment);
    for (const environment of this.#strictestFirst) {
      const place = findReferencedResource(environment, named);
      if (place !== undefined) {
        const reason = `${place}, which belongs to ${titleOf(environment)}.`;
        return { environment, reason };
      }
      if (environment === declared) {
        return { environment };
      }
    }
    return undefined;
  }

  /** Assigns each stage of the pipeline to its environment. */
  assign(
    pipeline: Pipeline,
    { id, entityRef }: Pick<PipelineIdentity, 'id' | 'entityRef'>,
  ): AssignedPipeline {
    const identity = { id, entityRef, name: pipeline.name };
    const memberships = new Map<string, Membership>();
    const stages = pipeline.stages.map(stage => {
      const membership = this.of(stage, identity);
      if (membership) {
        memberships.set(stage.name, membership);
      }
      return stageIn(this, stage, membership?.environment);
    });
    return { pipeline: { ...pipeline, stages }, memberships };
  }

  /**
   * Returns the access checks for stages of the given environments. A resource
   * with several owners belongs to the strictest.
   *
   * @param advice - the fix to suggest when another environment owns the
   * resource
   */
  reachOf(
    names: ReadonlySet<string | undefined>,
    advice = (owner: Environment) => this.#advise(names, owner),
  ): EnvironmentReach {
    const refuse = (
      subject: string,
      owns: (environment: Environment) => boolean,
    ): Refusal => {
      const owner = this.#strictestFirst.find(owns);
      return owner && !names.has(owner.name)
        ? `${subject} belongs to the environment ${titleOf(owner)}. ${advice(
            owner,
          )}`
        : undefined;
    };
    const isOurs = (url: URL) =>
      this.all.some(
        each => names.has(each.name) && ownsRepository(each, url, 'part'),
      );
    return {
      url: url => refuse(url.host + url.pathname, each => ownsUrl(each, url)),
      repository: url =>
        isOurs(url)
          ? undefined
          : refuse(url.href, each => ownsRepository(each, url, 'whole')),
      change: ({ url, branch, paths }) => {
        if (!paths) {
          const others = this.all.filter(({ name }) => !names.has(name));
          return others.some(each => ownsAnythingOn(each, { url, branch }))
            ? `A part of ${url.href} belongs to another environment.`
            : undefined;
        }
        const parts = paths.length > 0 ? paths : [undefined];
        return parts
          .map(path =>
            refuse(`${path ?? branch} in ${url.href}`, each =>
              ownsPart(each, { url, branch, path }),
            ),
          )
          .find(refusal => refusal !== undefined);
      },
      secret: name =>
        refuse(`The secret ${name}`, ({ owns }) => owns.secrets.includes(name)),
      topic: topic =>
        refuse(`The topic ${topic}`, each => ownsTopic(each, topic)),
      cluster: place =>
        refuse(`The ${describeClusterResource(place)}`, each =>
          ownsCluster(each, place),
        ),
    };
  }

  /** A stage that uses a stricter environment's resources cannot declare another one. */
  #advise(names: ReadonlySet<string | undefined>, owner: Environment): string {
    const strictest = this.#strictestFirst.find(
      it => it === owner || names.has(it.name),
    );
    return strictest && strictest !== owner
      ? `This stage belongs to ${titleOf(
          strictest,
        )}, and a stage has only one environment. Correct the name or path in the document.`
      : `To use it, set \`environment: ${
          owner.name
        }\` on this stage. The rules of ${titleOf(
          owner,
        )} then apply to the stage.`;
  }
}

export const NO_ENVIRONMENTS = new Environments([]);
export const noEnvironments = async () => NO_ENVIRONMENTS;

/** Describes a stage's environment and its owners. */
export function describeMembership(environment: Environment): string {
  const owners = formatList(environment.owners.map(entityName));
  return `The stage belongs to the environment ${titleOf(environment)}.${
    owners && ` Its owners are ${owners}.`
  }`;
}

function titleOf({ name, title = name }: Environment): string {
  return title;
}
