/**
 * The calls of the REST API that are about many pipelines at once. They fail
 * as those of {@link PromotionsApi} do.
 *
 * @public
 */
export interface FleetApi {
  // What runs where
  // Where a version is, and actions in bulk
  // Delivery metrics
  // The calendar, and what a freeze would hit
  // Pipeline templates
}
