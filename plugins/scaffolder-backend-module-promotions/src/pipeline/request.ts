import { InputError } from '@backstage/errors';

/** The ways in which a stage can be deployed. */
export const DEPLOYMENTS = ['commit', 'pull-request', 'reported'] as const;

/** The input of the template form. */
export interface PipelineRequest {
  stages: Array<{ name: string; approval?: boolean }>;
  deployment: (typeof DEPLOYMENTS)[number];
  description?: string;
  /** User and group refs. */
  approvers?: string[];
  /** `{stage}` is replaced by the stage name. */
  file?: string;
  key?: string;
}

/** The repository that contains the stages' version files. */
export interface DeploymentRepository {
  url: string;
  branch: string;
}

const DEFAULT_FILE = 'deploy/{stage}/values.yaml';

/**
 * Returns the files that promotions commit to, or none if another tool deploys.
 */
export function deploymentFiles(request: PipelineRequest): string[] {
  const { stages, deployment } = request;
  if (deployment === 'reported') {
    return [];
  }
  const files = stages.map(({ name }) => deploymentFile(request, name));
  if (new Set(files).size < files.length) {
    throw new InputError(
      `Several stages would deploy from ${files[0]}, so a promotion to one would change all of them. Add {stage} to the file path.`,
    );
  }
  return files;
}

export function deploymentFile(
  { file = DEFAULT_FILE }: PipelineRequest,
  stage: string,
): string {
  return file.trim().replaceAll('{stage}', () => stage);
}
