import { Freight } from '@promotions/backstage-plugin-promotions-common';
import { imagesIn } from '@promotions/backstage-plugin-promotions-common/internal';
import {
  ConditionReport,
  SourceContext,
} from '@promotions/backstage-plugin-promotions-node';
import { pickSet } from '@promotions/backstage-plugin-promotions-node/internal';
import { ObjectLocation } from '../watch/objects';
import { combineHealth } from '../workloads/combineHealth';
import { sortImages } from '../workloads/images';
import { selectImages } from '../workloads/imageVersion';
import { hasCanaryController, selectWorkloadRefs } from '../workloads/kinds';
import { describeFailingPods } from '../workloads/pods';
import { Inventory, InventoryReading } from '../workloads/ToolWorkloads';
import {
  InspectedWorkload,
  selectLongRunning,
  toReported,
} from '../workloads/WorkloadReader';
import { matchesLabels } from '../watch/labelSelector';
import { DeployingKind, FLUX_KINDS, FluxObject } from './objects';

/** An inventory that a watch can cache and compare. */
export interface FluxInventory extends Omit<Inventory, 'isTracked'> {
  /** Matches the labels with which Flux marks the object's resources. */
  mark: string;
}

/** @returns undefined if the object has no workloads whose pods serve */
export function readInventory(
  kind: DeployingKind,
  { metadata, spec = {}, status = {} }: FluxObject,
): FluxInventory | undefined {
  const [group] = FLUX_KINDS[kind].apiVersion.split('/');
  const mark = `${group}/name=${metadata.name},${group}/namespace=${metadata.namespace}`;
  const remote = spec.kubeConfig?.secretRef ?? spec.kubeConfig?.configMapRef;
  const destination = remote && `${metadata.namespace}/${remote.name}`;
  // A HelmRelease has an inventory since Flux 2.8.
  if (!status.inventory) {
    const namespace = spec.targetNamespace ?? metadata.namespace!;
    return kind === 'HelmRelease'
      ? { destination, mark, items: { namespace, selector: mark } }
      : undefined;
  }
  const items = selectWorkloadRefs(listResources({ status }));
  return items.length > 0 ? { destination, mark, items } : undefined;
}

/** Flux calls a Rollout or a Flagger Canary ready whatever its analysis finds. */
export function describeUncheckedCanary(
  object: FluxObject,
): string | undefined {
  return hasCanaryController(listResources(object)) &&
    !object.spec?.healthCheckExprs
    ? `Flux does not check the canary of ${object.metadata.name}. Ask an administrator to bind the role promotions-workloads.`
    : undefined;
}

function listResources({ status }: Pick<FluxObject, 'status'>) {
  return (status?.inventory?.entries ?? []).map(({ id }) => {
    const [namespace, name, ...type] = id.split('_');
    return { namespace, name, group: type.at(-2), kind: type.at(-1) };
  });
}

export function toInventory({ mark, ...inventory }: FluxInventory): Inventory {
  return { ...inventory, isTracked: it => matchesLabels(mark, it.labels) };
}

/**
 * Adds what the workloads show. Flux checks them only when it reconciles, if at all,
 * so it still reports success after a crash or `kubectl rollout undo`.
 */
export function withWorkloads(
  report: ConditionReport,
  { workloads: listed, unread, outage }: InventoryReading,
  { config, freight = [], isExternal }: SourceContext<ObjectLocation>,
  { isShared }: { isShared?: boolean },
): ConditionReport {
  const diagnosis = pickSet({ ...report.diagnosis, unreadWorkloads: unread });
  // Fail the probe if the workloads are temporarily unreadable. Flux can report
  // success while pods are crashing, so its report alone would look like a recovery.
  if (outage && report.status === 'True') {
    throw outage;
  }
  const named = selectByImage(listed ?? [], freight);
  if (!listed || (isShared && named.length === 0)) {
    return unread ? { ...report, diagnosis } : report;
  }
  const own = named.length > 0 ? named : listed;
  // The other workloads of a shared object belong to other components.
  const all = isShared ? own : listed;
  const running = selectLongRunning(all);
  const owner = [config.cluster, config.namespace, config.name].join('/');
  const workloads = toReported(owner, all);
  const { unchecked: _, ...checked } = diagnosis ?? {};
  if (report.status !== 'True') {
    const message = [...describeFailingPods(workloads), report.message].join(
      ' ',
    );
    return { ...report, message, diagnosis: pickSet(checked), workloads };
  }
  const health = combineHealth(all, own);
  const images = sortImages(
    (running.length > 0 ? running : all).flatMap(it => it.state.images),
  );
  const { deployment } = report;
  return {
    ...report,
    ...(health.status !== 'True' && health),
    diagnosis: pickSet({ ...checked, ...health.diagnosis }),
    workloads,
    ...(deployment?.phase === 'Succeeded' && {
      deployment: {
        ...deployment,
        images,
        ...(isExternal && { givenImages: images }),
      },
    }),
  };
}

/** Selects the workloads that run an image of the versions. Empty for a chart, which can change any workload. */
function selectByImage(all: InspectedWorkload[], freight: Freight[]) {
  const own = all.filter(({ state }) =>
    imagesIn(freight).some(
      ({ repository }) => selectImages(state.images, repository).length > 0,
    ),
  );
  const hasChart = freight.some(it =>
    it.artifacts.some(({ kind }) => kind === 'chart'),
  );
  return hasChart ? [] : own;
}
