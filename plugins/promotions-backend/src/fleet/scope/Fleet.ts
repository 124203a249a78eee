import {
  LifecycleService,
  SchedulerService,
} from '@backstage/backend-plugin-api';
import { FleetFilter } from '@promotions/backstage-plugin-promotions-common';
import { KnownEnvironments } from '../../environments/KnownEnvironments';
import { Caller } from '../../permissions/Caller';
import { Database } from '../../store/database';
import { listEnvironments } from '../../store/environments';
import { FleetStore, Wanted } from '../../store/fleet/FleetStore';
import { ProjectionStore } from '../../store/fleet/ProjectionStore';
import { FleetScope } from './FleetScope';
import { Projector } from './Projector';
import { wantedBy } from './wanted';

const ROUND = { seconds: 10 };

/** All pipelines that are not archived, for views of many of them. */
export class Fleet {
  readonly store: FleetStore;
  readonly projector: Projector;

  constructor(
    readonly database: Database,
    readonly environments: KnownEnvironments,
  ) {
    this.store = new FleetStore(database);
    // Read anew: a replica with older ones would undo the work of the others.
    this.projector = new Projector(new ProjectionStore(database), async () =>
      environments.from(await database.single(listEnvironments)),
    );
  }

  /** Catches up in the background, so that readers find little left to do. */
  keepUp(services: {
    lifecycle: LifecycleService;
    scheduler: SchedulerService;
  }): this {
    services.lifecycle.addStartupHook(() =>
      services.scheduler.scheduleTask({
        id: 'project-fleet',
        frequency: ROUND,
        timeout: { minutes: 10 },
        scope: 'local',
        fn: () => this.projector.catchUp(),
      }),
    );
    services.lifecycle.addShutdownHook(() => this.projector.stop());
    return this;
  }

  /** With all that was written before the call. @throws InputError */
  async scope(caller: Caller, filter: FleetFilter): Promise<FleetScope> {
    await this.projector.catchUp();
    return this.storedScope(caller, filter);
  }

  /** Without catching up, and narrowed by `more`. @throws InputError */
  async storedScope(
    caller: Caller,
    filter: FleetFilter,
    more: Wanted[] = [],
  ): Promise<FleetScope> {
    const wanted = [...(await wantedBy(caller, filter)), ...more];
    const restrict = await this.store.restriction(wanted);
    return new FleetScope(this.store, caller, restrict, filter.environment);
  }
}
