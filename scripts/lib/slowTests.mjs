/**
 * Integration tests that the release suite runs instead of CI, which has a time
 * limit. Each takes a minute or more, and faster tests cover its main path.
 */
export const SLOW_TESTS = [
  'plugins/promotions-backend/src/engine/queries/readBack',
  'plugins/promotions-backend/src/execution/scenarios/badDays/properties',
  'plugins/promotions-backend/src/outbound/environments/gainsOverTime',
  'plugins/promotions-backend-module-git/src/sources/RepositoryCache',
  'plugins/promotions-backend-module-git/src/steps/crashes',
  'plugins/promotions-backend-module-github/src/enoughTargets',
  'plugins/promotions-backend-module-github/src/indirectWrites',
  'plugins/promotions-backend-module-github/src/monorepo',
  'plugins/promotions-backend-module-github/src/outsideChanges',
  'plugins/promotions-backend-module-github/src/stageBranches',
  'plugins/promotions-backend-module-kubernetes/src/flux/reconcile',
  'plugins/promotions-common/src/document/budget',
  'tests/docs/recipeRoles',
  'tests/import/kargo',
  'tests/journeys/renames',
].map(name => `${name}.integration.test.ts`);
