import { LRUCache } from 'lru-cache';
import { createHash } from 'node:crypto';
import {
  ClusterPlace,
  Environment,
  Pipeline,
  Stage,
} from '@promotions/backstage-plugin-promotions-common';
import {
  entityName,
  listed,
  placesNamed,
} from '@promotions/backstage-plugin-promotions-common/engine';
import { shownPlace } from '../clusters';
import { stageIn } from './currentNames';
import {
  ownsAnythingOn,
  ownsCluster,
  ownsPart,
  ownsRepository,
  ownsTopic,
  ownsUrl,
  placeNamed,
} from './ownership';

/** The pipeline of a stage, as expressions see it. */
export interface PipelineIdentity {
  id: string;
  name: string;
  entityRef: string;
}

/** To which environment a stage belongs, and why. */
export interface Membership {
  environment: Environment;
  /** A sentence; absent where the document asks for it. */
  reason?: string;
}

/** A pipeline whose stages are told where they belong, and why. */
export interface AssignedPipeline {
  pipeline: Pipeline;
  /** By the name of the stage. */
  memberships: ReadonlyMap<string, Membership>;
}

/** Files of a repository that are to be changed, on a branch or by a tag. */
interface RepositoryChange {
  url: URL;
  branch: string;
  /** Absent: whatever there is. */
  paths?: readonly string[];
}

/** What of an environment others may not reach, and what to do about it. */
type Refusal = string | undefined;

/** What stages may reach of what belongs to environments. */
export interface EnvironmentReach {
  url(url: URL): Refusal;
  repository(url: URL): Refusal;
  change(change: RepositoryChange): Refusal;
  secret(name: string): Refusal;
  topic(topic: string): Refusal;
  cluster(place: ClusterPlace): Refusal;
}

/** Enough for the stages of ten thousand pipelines. */
const MAX_CACHED_STAGES = 50_000;

/** The environments that administrators have declared. */
export class Environments {
  /** Finding it takes longer than many a pass; stages seldom change. */
  /** Bounded by `maxSize`, because `max` preallocates for every instance. */
  readonly #found = new LRUCache<string, { membership?: Membership }>({
    maxSize: MAX_CACHED_STAGES,
    sizeCalculation: () => 1,
  });
  /** Those of the configuration come first, whatever the positions. */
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
      : this.#strictestFirst.find(environment => environment.name === name) ??
          this.all.find(({ formerNames }) => formerNames?.includes(name));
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
   * Returns the strictest among the environments whose places the stage reaches
   * and the one that it declares.
   */
  of(stage: Stage, pipeline: PipelineIdentity): Membership | undefined {
    if (this.all.length === 0) {
      return undefined;
    }
    const key = createHash('sha256')
      .update(JSON.stringify([stage, pipeline]))
      .digest('base64');
    const found = this.#found.get(key) ?? {
      membership: this.#find(stage, pipeline),
    };
    this.#found.set(key, found);
    return found.membership;
  }

  #find(stage: Stage, pipeline: PipelineIdentity): Membership | undefined {
    const named = placesNamed(stage, pipeline);
    const declared = this.find(stage.environment);
    for (const environment of this.#strictestFirst) {
      const place = placeNamed(environment, named);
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

  /** The pipeline with the environment that each of its stages belongs to. */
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
   * What may be reached by stages that belong to some of the environments. Where
   * several own a place, it belongs to the strictest.
   *
   * @param advice - what to do where it is none of theirs
   */
  reachOf(
    names: ReadonlySet<string | undefined>,
    advice = adviceFor,
  ): EnvironmentReach {
    const refuse = (
      what: string,
      owns: (environment: Environment) => boolean,
    ): Refusal => {
      const owner = this.#strictestFirst.find(owns);
      return owner && !names.has(owner.name)
        ? `${what} belongs to the environment ${titleOf(owner)}. ${advice(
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
        refuse(`The ${shownPlace(place)}`, each => ownsCluster(each, place)),
    };
  }
}

/** Where administrators have declared none. */
export const NO_ENVIRONMENTS = new Environments([]);
export const noEnvironments = async () => NO_ENVIRONMENTS;

/** To which environment a stage belongs, and who releases there. */
export function membershipOf(environment: Environment): string {
  const owners = listed(environment.owners.map(entityName));
  return `The stage belongs to the environment ${titleOf(environment)}.${
    owners && ` Its owners are ${owners}.`
  }`;
}

function titleOf({ name, title = name }: Environment): string {
  return title;
}

function adviceFor(environment: Environment): string {
  return `This stage does not. If it should, write \`environment: ${
    environment.name
  }\` in the stage, which is then under the rules of ${titleOf(environment)}.`;
}
