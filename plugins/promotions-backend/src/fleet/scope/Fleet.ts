import {
  LifecycleService,
  LoggerService,
  SchedulerService,
} from '@backstage/backend-plugin-api';
import {
  FleetFilter,
  Freeze,
} from '@promotions/backstage-plugin-promotions-common';
import { EnvironmentCache } from '../../outbound/environments/EnvironmentCache';
import { ruleWithCurrentNames } from '../../outbound/environments/currentNames';
import { Environments } from '../../outbound/environments/Environments';
import { Caller } from '../../permissions/Caller';
import { Database } from '../../database/database';
import { freezes as storedFreezes } from '../../database/administration/rules';
import { FleetStore, FacetFilter } from '../../database/fleet/FleetStore';
import { VersionStore } from '../../database/versions/VersionStore';
import { Projector } from './Projector';
import { CurrentSuggestions } from './CurrentSuggestions';
import { FleetScope } from './FleetScope';
import { RowRules } from './project';
import { buildRows, projectChanges, projectFreezes } from './rounds';
import { toFacetFilters } from './facetFilters';
import { listEnvironments } from '../../database/tables/environments';
import { PipelineAccess } from '../../engine/PipelineAccess';
import { TrainCoordinator } from '../trains/TrainCoordinator';

const CATCH_UP_INTERVAL = { seconds: 10 };

/**
 * Read model of all pipelines that are not archived, for cross-pipeline views.
 */
export class Fleet {
  readonly database: Database;
  readonly store: FleetStore;
  readonly projector: Projector;
  readonly suggestions: CurrentSuggestions;
  /** Separate from the projector, so that a new freeze delays no request. */
  readonly #freezeProjector: Projector;
  /** As of the projector's last round. */
  #hasOutdatedFreezes = false;
  readonly versions: VersionStore;
  readonly trains: TrainCoordinator;

  constructor(
    private readonly access: PipelineAccess,
    readonly environments: EnvironmentCache,
    logger: LoggerService,
  ) {
    const { database } = access.store;
    this.database = database;
    this.store = new FleetStore(database);
    this.suggestions = new CurrentSuggestions(access, this.store, logger);
    this.versions = new VersionStore(database);
    this.trains = new TrainCoordinator(access);
    // Bypass the cache: a replica with stale environments would undo the work
    // of the others.
    const readRules = async () =>
      this.#rowRules(
        environments.from(await database.single(listEnvironments)),
      );

    this.projector = new Projector(() => this.#project(readRules));
    this.#freezeProjector = new Projector(() =>
      projectFreezes(access, readRules),
    );
  }

  /** Catches up in the background, so that requests rarely have to wait. */
  scheduleCatchUp(services: {
    lifecycle: LifecycleService;
    scheduler: SchedulerService;
  }): this {
    services.lifecycle.addStartupHook(() =>
      services.scheduler.scheduleTask({
        id: 'project-fleet',
        frequency: CATCH_UP_INTERVAL,
        timeout: { minutes: 10 },
        scope: 'local',
        fn: async () => {
          await this.projector.catchUp();
          if (this.#hasOutdatedFreezes) {
            await this.#freezeProjector.catchUp();
          }
        },
      }),
    );
    services.lifecycle.addShutdownHook(async () => {
      await Promise.all([this.projector.stop(), this.#freezeProjector.stop()]);
    });
    return this;
  }

  /**
   * Returns whether the rows list the current freezes within the timeout. Call
   * it after the projector has caught up.
   */
  async freezesCatchUpWithin(ms: number): Promise<boolean> {
    return !this.#hasOutdatedFreezes || this.#freezeProjector.catchUpWithin(ms);
  }

  /**
   * Returns a scope that includes all writes made before the call, except that
   * the freezes of its stages may be outdated.
   *
   * @throws InputError
   */
  async scope(caller: Caller, filter: FleetFilter): Promise<FleetScope> {
    await this.projector.catchUp();
    return this.storedScope(caller, filter);
  }

  /**
   * Like {@link scope}, but does not catch up, and applies the additional
   * filters in `more`.
   *
   * @throws InputError
   */
  async storedScope(
    caller: Caller,
    filter: FleetFilter,
    more: FacetFilter[] = [],
    { isCurrent = true } = {},
  ): Promise<FleetScope> {
    const filters = [...(await toFacetFilters(caller, filter)), ...more];
    const restrict = await this.store.restriction(filters);
    return new FleetScope(
      this.store,
      caller,
      restrict,
      filter.environment,
      isCurrent ? undefined : ids => this.#rebuild(ids),
    );
  }

  /** Returns the configured and stored freezes, whether or not they are active. */
  async freezes(): Promise<Freeze[]> {
    const stored = await this.database.single(storedFreezes.all);
    return [...this.access.configured.freezes, ...stored];
  }

  async *#project(readRules: () => Promise<RowRules>) {
    this.#hasOutdatedFreezes = yield* projectChanges(this.access, readRules);
  }

  async #rowRules(environments: Environments): Promise<RowRules> {
    const freezes = (await this.freezes()).map(freeze =>
      ruleWithCurrentNames(environments, freeze),
    );
    return { environments, freezes };
  }

  async #rebuild(ids: string[]) {
    const rows = await buildRows(
      this.access,
      ids,
      await this.#rowRules(await this.environments.current()),
    );
    return rows.flatMap(({ listed }) => listed?.pipeline ?? []);
  }
}
