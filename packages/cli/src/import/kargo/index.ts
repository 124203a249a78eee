import { Findings } from '../Findings';
import { Format, ImportedPipeline, Resource } from '../Format';
import { toName } from '../../generate/names';
import { Needs } from '../../generate/Needs';
import { ProjectContext } from './context';
import { reportDifferences } from './differences';
import { reportPermissions } from './permissions';
import { translateProjectSpec } from './policies';
import { groupByProject, isKargo, KARGO_GROUP } from './projects';
import { readRequests, upstreamFirst } from './requestedFreight';
import { DESCRIPTION, reportColors, translateStage } from './stage';
import { UNKNOWN_FIELD, whyUnknownKind } from './unsupported';
import { Origin, translateWarehouse } from './warehouse';

const SHARED_NAMESPACE = /^kargo-(shared-resources|cluster-secrets)$/;

const isAnalysis = ({ group, kind }: Resource) =>
  group === 'argoproj.io' && /^(Cluster)?AnalysisTemplate$/.test(kind);

export const kargo: Format = {
  name: 'Kargo',
  owns: resource => resource.group === KARGO_GROUP || isAnalysis(resource),
  translate(resources, findings) {
    const used = new Set<Resource>();
    const shared = resources.filter(
      ({ kind, namespace = '' }) =>
        kind.startsWith('Cluster') || SHARED_NAMESPACE.test(namespace),
    );
    const pipelines = [...groupByProject(resources)].flatMap(
      ([name, members]) => {
        const find: ProjectContext['find'] = (kind, wanted) => {
          // A resource without a namespace can be applied to several projects.
          const found = [
            ...members,
            ...shared,
            ...resources.filter(each => !each.namespace),
          ].find(each => each.kind === kind && each.name === wanted);
          if (found) {
            used.add(found);
          }
          return found;
        };
        return translateProject(name, members, find, findings) ?? [];
      },
    );
    reportUnused(resources.filter(resource => !used.has(resource)));
    for (const { group, node } of resources) {
      if (group === KARGO_GROUP) {
        node.reportUnread(UNKNOWN_FIELD);
        node.ignore();
      }
    }
    return pipelines;
  },
};

function translateProject(
  name: string,
  members: Resource[],
  find: ProjectContext['find'],
  findings: Findings,
): ImportedPipeline | undefined {
  const ofKind = (kind: string) => members.filter(isKargo(kind));
  const [declaration] = ofKind('Project');
  const [config] = ofKind('ProjectConfig');
  const warehouses = ofKind('Warehouse');
  const requests = readRequests(ofKind('Stage'));
  const stages = upstreamFirst(ofKind('Stage'), requests);
  if (stages.length === 0) {
    for (const resource of [declaration, config, ...warehouses]) {
      resource?.node.untranslated(
        `Project \`${name}\` has no pipeline, because the input has no Stage in the namespace \`${name}\`.`,
      );
    }
    return undefined;
  }

  const requested = [...requests.values()].flat();
  const project: ProjectContext = {
    name,
    pipeline: toName(name),
    find,
    subscriptions: [],
    stageNames: assignNames(stages.map(stage => stage.name)),
    originNames: assignNames([
      ...warehouses.map(warehouse => warehouse.name),
      ...requested.map(request => request.warehouse),
    ]),
    bundles: {},
    hasAllWarehouses:
      warehouses.length > 0 &&
      requested.every(({ warehouse }) =>
        warehouses.some(each => each.name === warehouse),
      ),
    findings,
    needs: new Needs(),
  };
  reportRenamed(stages, project.stageNames);
  reportRenamed(warehouses, project.originNames);
  reportColors(stages);

  const origins = [...project.originNames].map(([original, origin]): Origin => {
    const warehouse = warehouses.find(each => each.name === original);
    if (warehouse) {
      return translateWarehouse(warehouse, origin, project);
    }
    findings.untranslated(
      requested.find(request => request.warehouse === original)?.node ??
        stages[0].node,
      `Warehouse \`${original}\` is not in project \`${name}\` of the input, so its origin has no subscriptions. Add its file and import again.`,
    );
    return { name: origin };
  });
  const stageDocuments = stages.map((stage, index) =>
    translateStage(
      stage,
      requests.get(stage.name) ?? [],
      stages[index - 1]?.name,
      project,
    ),
  );

  const settings = config ?? declaration;
  if (settings) {
    translateProjectSpec(settings.node.get('spec'), stages, project);
  } else {
    project.needs.add({
      type: 'note',
      text: `The input has no Project or ProjectConfig for ${name}, so no stage is promoted automatically.`,
    });
  }
  const oldSpec = config && declaration?.node.get('spec');
  if (oldSpec?.get('promotionPolicies').exists) {
    oldSpec.ignore();
    oldSpec.changed(
      'The ProjectConfig is used instead of these settings, as in Kargo.',
    );
  }
  for (const { name: secret, labels } of members) {
    const type = labels[`${KARGO_GROUP}/cred-type`];
    if (type && type !== 'generic') {
      project.needs.add({
        type: 'note',
        text: `Kargo has ${type} credentials in the Secret ${name}/${secret}. They are not copied.`,
      });
    }
  }

  reportPermissions(members, stages, project);
  const translated = JSON.stringify([stageDocuments, project.bundles]);
  reportDifferences(project, stages, translated);
  // A step that was replaced by `fail` reads no secrets.
  const words = translated.split(/\W/);
  project.needs.remove(
    need => need.type === 'secret' && !words.includes(need.name),
  );

  return {
    document: {
      apiVersion: 'promotions/v1alpha1',
      kind: 'Pipeline',
      metadata: {
        name: project.pipeline,
        description: declaration?.annotations[DESCRIPTION],
      },
      spec: {
        origins: origins.length > 0 ? origins : undefined,
        stages: stageDocuments,
        tasks:
          Object.keys(project.bundles).length > 0 ? project.bundles : undefined,
      },
    },
    needs: project.needs,
    source: (declaration ?? stages[0]).node,
  };
}

/** Valid names stay as they are, and the others must not collide with them. */
function assignNames(originals: string[]): Map<string, string> {
  const taken = new Set(originals.filter(name => toName(name) === name));
  const names = new Map<string, string>();
  for (const original of new Set(originals)) {
    const name =
      toName(original) === original ? original : toName(original, taken);
    taken.add(name);
    names.set(original, name);
  }
  return names;
}

function reportRenamed(
  resources: Resource[],
  names: Map<string, string>,
): void {
  for (const { name, node } of resources) {
    if (names.get(name) !== name) {
      node
        .get('metadata', 'name')
        .changed(
          `Renamed to \`${names.get(
            name,
          )}\`: names have at most 63 lowercase letters, digits and dashes.`,
        );
    }
  }
}

function reportUnused(resources: Resource[]): void {
  const reportedKinds = new Set<string>();
  for (const resource of resources) {
    const { kind, node } = resource;
    if (isAnalysis(resource)) {
      // An unused analysis template is not reported, because it may be for Argo
      // Rollouts.
      node.ignore();
    } else if (resource.group !== KARGO_GROUP) {
      continue;
    } else if (/^(Cluster)?PromotionTask$/.test(kind)) {
      node.ignore();
      node.changed('No stage uses this task, so it is left out.');
    } else if (kind === 'Freight' || kind === 'Promotion') {
      node.ignore();
      if (!reportedKinds.has(kind)) {
        node.changed(
          `${kind} resources are history, which is not imported. Stages start empty.`,
        );
      }
      reportedKinds.add(kind);
    } else if (!/^(Project|ProjectConfig|Warehouse|Stage)$/.test(kind)) {
      node.untranslated(whyUnknownKind(kind));
    }
  }
}
