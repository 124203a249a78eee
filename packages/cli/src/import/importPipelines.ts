import { validateOffline } from '../validate/validateOffline';
import { administratorsFile } from '../generate/administration';
import { Entity } from '../generate/administration/entities';
import { Finding, Findings } from './Findings';
import { ImportedPipeline, Resource } from './Format';
import { FORMATS } from './formats';
import { reportKustomizations } from './kustomizations';
import { loadResources } from './loadResources';
import { toName } from '../generate/names';
import { InputFile } from '../generate/readInputs';
import { shareSteps } from './shareSteps';
import { toYaml } from '../generate/toYaml';
import { addWrittenPaths } from './writtenPaths';

export interface PipelineFile extends ReturnType<typeof validateOffline> {
  name: string;
  /** The tool that the pipeline came from. */
  format: string;
  entityRef: string;
  text: string;
}

export interface ImportResult {
  pipelines: PipelineFile[];
  /** The app-config for administrators. */
  configuration: string;
  findings: Finding[];
}

/**
 * Translates the resources in the files, and validates the result.
 *
 * @param entity - Defaults to a component with the name of each pipeline.
 * @param appConfig - an existing file to add the configuration to
 */
export function importPipelines(
  inputs: InputFile[],
  entity?: Entity,
  appConfig?: InputFile,
  locations?: string[],
): ImportResult {
  const findings = new Findings();
  const isOwned = (resource: Resource) =>
    FORMATS.some(format => format.owns(resource));
  const resources = loadResources(inputs, isOwned, findings);
  reportKustomizations(inputs, resources.filter(isOwned), findings);
  const imported = FORMATS.flatMap(format => {
    const owned = resources.filter(resource => format.owns(resource));
    const pipelines =
      owned.length > 0 ? format.translate(resources, findings) : [];
    owned.forEach(({ node }) => node.reportUnread());
    return pipelines.map(pipeline => ({ ...pipeline, format: format.name }));
  });

  const names: string[] = [];
  for (const { document } of imported) {
    document.metadata.name = toName(document.metadata.name, names);
    names.push(document.metadata.name);
    shareSteps(document);
  }
  imported.forEach(addWrittenPaths);
  const entityOf = ({ document }: ImportedPipeline): Entity => ({
    kind: 'Component',
    namespace: 'default',
    name: document.metadata.name,
    ...entity,
    locations,
  });

  return {
    pipelines: imported.map(pipeline => {
      const { document, format } = pipeline;
      const { kind, namespace, name } = entityOf(pipeline);
      const text = toYaml(document, [`Imported from ${format}.`]);
      return {
        name: document.metadata.name,
        format,
        entityRef: `${kind.toLowerCase()}:${namespace}/${name}`,
        text,
        ...validateOffline(text),
      };
    }),
    configuration: administratorsFile(imported, entityOf, appConfig),
    findings: findings.list(),
  };
}
