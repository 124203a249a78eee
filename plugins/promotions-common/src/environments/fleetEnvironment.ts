/**
 * Where a stage counts in views of many pipelines: in the environment that it is
 * assigned to, or else under its own name.
 *
 * @public
 */
export function fleetEnvironment(stage: {
  name: string;
  environment?: string;
}): string {
  return stage.environment ?? stage.name;
}
