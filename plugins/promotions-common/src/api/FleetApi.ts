import { FreezeScopeRequest } from './schemas/administration';
import { Calendar, CalendarQuery, FreezePreview } from './schemas/calendar';
import { FleetChoices, MatrixPage, MatrixQuery } from './schemas/matrix';
import { BulkQuery, BulkRow, VersionHit, VersionQuery } from './schemas/bulk';
import {
  DeliveryMetrics,
  DeliveryQuery,
  Deployment,
  DeploymentQuery,
} from './schemas/delivery';
import { Page } from './schemas/page';

import {
  TemplateAssignment,
  TemplatePreview,
  TemplateRollout,
  TemplateSummary,
  TemplateVersion,
} from './schemas/templates';

/**
 * The calls of the REST API that are about many pipelines at once. They fail
 * as those of {@link PromotionsApi} do.
 *
 * @public
 */
export interface FleetApi {
  // What runs where
  getMatrix(query?: MatrixQuery): Promise<MatrixPage>;
  getFleetChoices(): Promise<FleetChoices>;
  // Where a version is, and actions in bulk
  findVersions(query: VersionQuery): Promise<Page<VersionHit>>;
  /** Changes nothing: rows are carried out by the calls for one pipeline. */
  planBulk(query: BulkQuery): Promise<{ items: BulkRow[] }>;
  // Delivery metrics
  getDeliveryMetrics(query?: DeliveryQuery): Promise<DeliveryMetrics>;
  listDeployments(query?: DeploymentQuery): Promise<Page<Deployment>>;
  // The calendar, and what a freeze would hit
  getCalendar(query?: CalendarQuery): Promise<Calendar>;
  previewFreeze(scope: FreezeScopeRequest): Promise<FreezePreview>;
  // Pipeline templates
  listTemplates(): Promise<{ items: TemplateSummary[] }>;
  listTemplateAssignments(): Promise<{ items: TemplateAssignment[] }>;
  publishTemplate(request: { document: string }): Promise<TemplateVersion>;
  previewTemplateRollout(
    template: string,
    rollout: TemplateRollout,
  ): Promise<TemplatePreview>;
  /** Answers at once; `listTemplates` tells how far it is. */
  setTemplateRollout(
    template: string,
    rollout: TemplateRollout,
  ): Promise<TemplateRollout>;
}
