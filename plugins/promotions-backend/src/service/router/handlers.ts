import {
  Operation,
  operations,
  OperationTypes,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { PipelineLookup } from '../../catalog/PipelineLookup';
import { Templates } from '../../catalog/templates/createTemplates';
import { Engine } from '../../engine/createEngine';
import { InputRefresher } from '../../engine/InputRefresher';
import { Previewer } from '../../execution/preview/Previewer';
import { Fleet } from '../../fleet/scope';
import { CanaryServices } from '../../integrations/canaries/runCanaryAction';
import { ChangesAccess } from '../../integrations/comparison/freightChanges';
import { listArtifacts } from '../../integrations/discovery/listArtifacts';
import { ArtifactResolver } from '../../integrations/discovery/resolveArtifacts';
import { RestoreCatchUp } from '../../integrations/restore/RestoreCatchUp';
import { ReadinessChecker } from '../readiness/ReadinessChecker';
import { DocumentValidator } from '../validation/DocumentValidator';
import { GrantAudit } from '../validation/GrantAudit';
import type { AuthorizedCall } from './authorize';
import { RouterStore } from './store';

/** Dependencies of the handlers. */
export interface HandlerSources {
  engine: Engine;
  store: RouterStore;
  fleet: Fleet;
  /** Computes the changes that freight introduces. */
  changes: ChangesAccess;
  previewer: Pick<Previewer, 'preview' | 'readSourceHeads'>;
  templates: Templates;
  validator: DocumentValidator;
  readiness: ReadinessChecker;
  grantAudit?: GrantAudit;
  refresher?: InputRefresher;
  lookup?: PipelineLookup;
  catchUp: RestoreCatchUp;
  canaries: CanaryServices;
  /** Adds digests to the images of new freight. */
  resolver?: ArtifactResolver;
  listOriginArtifacts?(
    pipelineId: string,
    origin: string,
  ): ReturnType<typeof listArtifacts>;
  /** Base URL of the API, for the OpenAPI document. */
  baseUrl?: string;
}

/** Selects 201 in an operation that can also respond with 200. */
export class Created<T> {
  constructor(readonly body: T) {}
}

export type Result<O extends Operation> = OperationTypes<O>['result'];

/** Returns the response body, redacted for the caller. */
type Handler<O extends Operation> = (
  call: AuthorizedCall<O>,
) => Promise<
  [Result<O>] extends [undefined] ? void : Result<O> | Created<Result<O>>
>;

/** Handlers by operation ID. */
export type Handlers = {
  [Id in keyof typeof operations]?: Handler<(typeof operations)[Id]>;
};

/** Default number of items in a page, unless a route has its own. */
export const DEFAULT_PAGE_SIZE = 25;
