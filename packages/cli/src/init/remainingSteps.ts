import { parse } from 'yaml';
import { APP_CONFIG } from '../generate/appConfig';
import { unique } from '../generate/lists';
import { administratorsSteps, moduleSteps } from '../generate/nextSteps';
import { LocalApp } from './appSettings';
import { isExternal } from './externalStages';
import { listAt, textAt, valueAt } from './Manifests';
import { Draft, PipelineStage } from './model';
import { Report } from './report';

interface Generated extends Draft {
  report: Omit<Report, 'nextSteps'>;
  /** The text of the configuration file. */
  configuration: string;
}

/**
 * Lists what the user must still do. Outside a Backstage app, the command cannot check
 * what is already set up, so it lists more steps.
 */
export function remainingSteps(generated: Generated): string[] {
  const { report, stages } = generated;
  const { local } = generated.app;
  const { files, prerequisites, missingLocation } = report;
  const register = `Commit ${files.document} and ${files.catalog}, and register the latter in the catalog if it is new.`;
  const location = JSON.stringify({ type: 'file', target: missingLocation });
  const steps = local
    ? [
        missingLocation &&
          `${register} To read it from disk, add this to catalog.locations in ${APP_CONFIG}:\n  - ${location}`,
        ...moduleSteps(prerequisites, local.hasModule),
        !local.loadsConfiguration &&
          `Merge ${files.configuration} into the app's configuration.`,
        ...clusterSteps(stages, local),
        ...approverSteps(generated, local),
        credentialsStep(generated, local),
        'Start or restart the app:\n  yarn start',
      ]
    : [register, ...administratorsSteps(files.configuration, prerequisites)];
  const role =
    stages.some(({ object }) => object) &&
    'If Promotions has no service account in the cluster yet, create one and bind its role. See "Bind the role" in the guide "Connect Argo CD or Flux".';
  return [annotationStep(generated), role, ...steps].flatMap(
    step => step || [],
  );
}

function annotationStep({ stages, report: { entityRef } }: Generated) {
  const component = entityRef.replace(/.*\//, '').toLowerCase();
  const promoted = stages.filter(it => !isExternal(it));
  const lines = promoted.flatMap(({ name: stage, object }) => {
    if (!object) {
      return [];
    }
    const { kind, name, manifest } = object;
    const annotation = (key: string) =>
      textAt(manifest.value, 'metadata', 'annotations', `promotions.${key}`);
    const isAllowed =
      annotation('entityRef') === entityRef ||
      annotation('sharedWith')
        ?.split(/[\s,]+/)
        .includes(entityRef);
    // A Kustomization with another name, such as `apps`, deploys several components.
    const entity =
      kind === 'Kustomization' && !name.includes(component)
        ? `${entityRef} in the comma-separated list promotions.sharedWith`
        : `promotions.entityRef: ${entityRef}`;
    return isAllowed && annotation('stage') === stage
      ? []
      : `\n  ${kind} ${name} in ${manifest.file}: ${entity}, and promotions.stage: ${stage}`;
  });
  return (
    lines.length > 0 &&
    `Allow the stages to sync their objects. Annotate them:${lines.join('')}`
  );
}

function clusterSteps(stages: PipelineStage[], app: LocalApp): string[] {
  return unique(stages.flatMap(({ object }) => object?.cluster ?? []))
    .filter(name => app.clusters && !app.clusters.includes(name))
    .map(
      name =>
        `Add the cluster ${name} to kubernetes.clusterLocatorMethods in ${APP_CONFIG}.`,
    );
}

function approverSteps(generated: Generated, app: LocalApp): string[] {
  const { configuration } = generated;
  const { environment } = generated.app;
  const approvers = listAt(parse(configuration), 'promotions', 'policies')
    .filter(policy => listAt(policy, 'environments').includes(environment))
    .flatMap(policy => listAt(policy, 'gates'))
    .flatMap(gate => listAt(gate, 'approval', 'from').map(String));
  return unique(approvers)
    .filter(ref => /^(group|user):.+\//.test(ref))
    .filter(ref => app.entities && !app.entities.includes(ref.toLowerCase()))
    .map(
      ref =>
        `Add ${ref} to the catalog. Until then, it cannot approve promotions to ${environment}.`,
    );
}

/** A push always needs credentials: those of the grant, or of an integration. Reading may not. */
function credentialsStep(generated: Generated, app: LocalApp) {
  const { report, configuration } = generated;
  const { url } = generated.checkout;
  const granted = listAt(parse(configuration), 'promotions', 'grants')
    .filter(grant => textAt(grant, 'name') === report.pipeline)
    .flatMap(grant => listAt(grant, 'repositories'))
    .filter(repository => textAt(repository, 'url') === url)
    .flatMap(repository => valueAt(repository, 'credentials') ?? []);
  const sources = granted.length > 0 ? granted : app.integrationsFor(url);
  const isReadOnly = generated.stages.every(isExternal);
  if (sources.length === 0) {
    const lead = isReadOnly ? 'If the repository is private: in' : 'In';
    return `${lead} ${report.files.configuration}, add this to the grant ${report.pipeline}, below \`url: ${url}\`. Use your user name, and set GIT_TOKEN to a token:\n  credentials: { username: promotions, password: '\${GIT_TOKEN}' }`;
  }
  const unset = sources.map(app.unsetVariablesIn);
  return (
    unset.every(names => names.length > 0) &&
    `Set ${unset[0].join(' and ')}, so that the backend can ${
      isReadOnly ? 'read' : 'push to'
    } ${url}.`
  );
}
