import { nonEmpty, unique } from '../lists';
import { toName } from '../names';
import { GeneratedPipeline } from '../Needs';
import { toYaml } from '../toYaml';
import { groupAutomatedStages } from './automation';
import { Entity, entityFilter, LOCATION } from './entities';
import { inferEnvironments } from './environments';
import { ALL_PATHS, grantedResources, jobAllowances } from './grants';
import { mergeConfiguration, MergeTarget } from './merge';

/**
 * Writes the app-config that the pipelines need.
 *
 * @param existing - an app-config file to add it to
 */
export function administratorsFile(
  pipelines: GeneratedPipeline[],
  entityOf: (pipeline: GeneratedPipeline) => Entity,
  existing?: MergeTarget,
): string {
  const declared = pipelines.flatMap(({ needs }) =>
    needs.ofType('environment'),
  );
  const { environments: inferred, hasEnvironment } =
    inferEnvironments(pipelines);
  const environments =
    declared.length > 0
      ? declared.map(({ name, owns }) => ({ name, owns }))
      : inferred;
  const grants: object[] = [];
  const policies: { name: string; [key: string]: unknown }[] = [];
  const secrets: Record<string, string> = {};
  const tasks: string[] = [];

  for (const pipeline of pipelines) {
    const { needs, document } = pipeline;
    const { name } = document.metadata;
    const entity = entityOf(pipeline);
    const entities = entityFilter(entity);
    const { resources, invalid } = grantedResources(needs);
    if (Object.values(resources).some(Boolean)) {
      grants.push({ name, entities, ...resources });
      if (!entity.locations?.length) {
        tasks.push(
          `A component of the same name can be registered from anywhere. To exclude it, add \`${LOCATION}: { $hasPrefix: 'url:<its repository>/' }\` to \`entities\`, or use --location.`,
        );
      }
    }
    for (const { suffix, stages, settings } of groupAutomatedStages(pipeline)) {
      const isProtected = stages.every(stage =>
        hasEnvironment(pipeline, stage),
      );
      policies.push({
        name: toName(
          `${name}-${suffix}`,
          policies.map(policy => policy.name),
        ),
        entities,
        [isProtected ? 'environments' : 'stages']: stages,
        ...settings,
      });
    }
    for (const { name: policy, environment, gates } of needs.ofType(
      'requirements',
    )) {
      policies.push({ name: policy, environments: [environment], gates });
    }
    for (const secret of needs.ofType('secret')) {
      const variable = `PROMOTIONS_${secret.name.toUpperCase()}`;
      secrets[secret.name] = `\${${variable}}`;
      tasks.push(`Set ${variable} to the value of ${secret.source}.`);
    }
    tasks.push(
      ...grantTasks(resources, invalid),
      ...needs.ofType('note').map(({ text }) => text),
    );
  }
  if (policies.some(policy => policy.stages)) {
    tasks.push(
      'Document authors can rename stages. To enforce a policy with `stages`, select environments instead.',
    );
  }

  if (Object.keys(secrets).length > 0) {
    tasks.push(
      'The backend does not start if one of these variables is unset or has fewer than 8 characters. If a value is shorter or not secret, write it in the pipeline instead of `secrets.<name>`, and remove the name here.',
    );
  }
  if (environments.length > 0) {
    tasks.push(
      'Order the environments from least to most strict. If one existed before, its policies also apply to the new stages.',
    );
  }

  const jobs = nonEmpty(jobAllowances(pipelines.map(({ needs }) => needs)));
  const promotions = {
    environments: nonEmpty(environments),
    policies: nonEmpty(policies),
    grants: nonEmpty(grants),
    secrets: Object.keys(secrets).length > 0 ? secrets : undefined,
    kubernetes: jobs && { jobs },
  };
  const list = unique(tasks).map(task => `- ${task}`);
  return existing
    ? mergeConfiguration(existing, promotions, list)
    : toYaml({ promotions }, [
        "For Backstage administrators: review this file, and merge it into the app's configuration.",
        'Backstage replaces lists instead of merging them, and does not start if a name occurs twice in a list.',
        'Append to the lists that you have. If an environment exists, append to the lists in its `owns` instead.',
        'To do this automatically, run the command again with `--merge-into` and the file that has these lists.',
        ...list,
      ]);
}

/** The manual steps that complete a grant. */
function grantTasks(
  {
    repositories = [],
    hosts = [],
    clusters = [],
  }: ReturnType<typeof grantedResources>['resources'],
  invalid: string[],
): string[] {
  return [
    repositories.length > 0 &&
      'Add `credentials` to private repositories whose host has no integration.',
    ...repositories
      .filter(({ paths }) => paths?.includes(ALL_PATHS))
      .map(
        ({ url }) =>
          `The steps need to write anywhere in ${url}. If other teams use it, move the files to a folder, and list that in \`paths\`.`,
      ),
    ...clusters.map(
      ({ cluster }) =>
        `Declare the cluster \`${cluster}\` in the Kubernetes plugin, or rename it here and in the pipeline.`,
    ),
    [...repositories, ...hosts].some(({ allowLoopback }) => allowLoopback) &&
      "`allowLoopback` opens a port of the Backstage backend's own host. Remove it unless that is intended.",
    ...invalid
      .map(resource => resource.replace(/\/\/[^/]*@/, '//'))
      .map(
        resource => `Grant ${resource}, which is not a plain address or name.`,
      ),
  ].filter(task => typeof task === 'string');
}
