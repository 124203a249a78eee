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
