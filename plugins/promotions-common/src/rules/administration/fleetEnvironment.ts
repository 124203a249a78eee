/**
 * Returns the environment under which fleet views list a stage. Defaults to the
 * stage's name.
 */
export function fleetEnvironment(stage: {
  name: string;
  environment?: string;
}): string {
  return stage.environment ?? stage.name;
}
