import { SourceContext } from '@promotions/backstage-plugin-promotions-node';
import {
  WakeContext,
  WatchHandle,
} from '@promotions/backstage-plugin-promotions-node/internal';
import { GrantContext } from '../cluster/Clusters';
import { ObjectLocation } from '../watch/objects';
import { Application } from './application';
import { SyncContext } from './context';
import { ApplicationRequest, SyncRequest } from './requests';
import { Selection } from './selection';
import { ApplicationState } from './state';
import { WindowSubject } from './syncWindows';

type ProbeContext<T> = SourceContext<T> & { watch?: WatchHandle };

export type ReadContext = ProbeContext<ObjectLocation & { external?: boolean }>;
export type SelectContext = ProbeContext<
  Omit<ObjectLocation, 'name'> & { selector: string }
>;
export type WaitContext = SyncContext & WakeContext;

/** An `update` changes the sources before it syncs. */
export type WriteKind = 'sync' | 'update';

export type FindTransport = (
  cluster: string,
  write?: WriteKind,
) => Promise<ArgoCdTransport>;

/** A way to reach Applications. `read`, `select` and `connect` check the caller's grants. */
export interface ArgoCdTransport {
  /** The address of Argo CD's web interface. */
  readonly url?: string;
  /** @returns undefined if the Application does not exist */
  read(context: ReadContext): Promise<ApplicationState | undefined>;
  /** Returns the names of the matching Applications. */
  select(context: SelectContext): Promise<string[]>;
  /** Whether a window blocks the automated sync of an Application that was read. */
  isWindowClosed(
    context: ReadContext,
    state: ApplicationState & { unsynced: WindowSubject },
  ): Promise<boolean>;
  /** Refreshes an Application that was read, if the caller may. */
  requestComparison(
    context: ReadContext,
    state: ApplicationState,
  ): Promise<void>;
  /** Explains why the transport cannot write to any Application. */
  findWriteRefusal?(kind: WriteKind): string | undefined;
  connect(context: GrantContext, place: Selection): Promise<Applications>;
  /** @returns false if the step must poll instead */
  wakeOnChange(
    context: WaitContext,
    application: Application,
  ): Promise<boolean>;
  cancelWake(context: WaitContext): void;
}

/** Guarantees that a transport's syncs lack, and that the step must provide itself. */
export interface SyncLimits {
  /** A sync takes the newest revisions, and not the inspected ones. */
  readonly syncsHead?: boolean;
  /** Whether a window is closed. Absent if Argo CD queues the sync until it opens. */
  mustAwaitWindow?(
    application: Application,
    request: SyncRequest,
  ): Promise<boolean>;
}

/** Uncached access to the Applications of one namespace. */
export interface Applications extends SyncLimits {
  get(name: string): Promise<Application | undefined>;
  list(selector?: string): Promise<Application[]>;
  /** Throws if a sync would be refused. Changes nothing. */
  assertSyncable(application: Application): Promise<void>;
  /** @throws ClusterError with status 409 if the caller must read and decide again */
  perform(
    application: Application,
    request: ApplicationRequest,
  ): Promise<Application>;
}
