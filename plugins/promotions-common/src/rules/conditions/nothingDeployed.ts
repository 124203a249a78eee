/** The result of a condition that needs a version, in an empty stage. */
export function nothingDeployed(stage: string): {
  status: string;
  reason: string;
  message: string;
} {
  return {
    status: 'Unknown',
    reason: 'NothingDeployed',
    message: `No version has been promoted to ${stage} yet.`,
  };
}
