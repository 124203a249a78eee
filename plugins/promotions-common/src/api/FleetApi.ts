import { FleetChoices, MatrixPage, MatrixQuery } from './schemas/matrix';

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
  // Delivery metrics
  // The calendar, and what a freeze would hit
  // Pipeline templates
}
