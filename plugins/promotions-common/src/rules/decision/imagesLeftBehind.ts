import { FreightWithStatus, Stage } from '../../model';
import { baseName } from '../../versions/reference';
import { splitImage } from '../../versions/search/terms';
import { SnapshotIndex } from '../lookup/SnapshotIndex';
import { listUpstreams } from '../objections/upstreamHealth';

interface Image {
  name: string;
  tag?: string;
}

/**
 * Lists the images of a stage that an upstream stage runs with the freight's tag, but
 * that are not among its artifacts, so that a promotion may not write them.
 */
export function findImagesLeftBehind(
  index: SnapshotIndex,
  stage: Stage,
  freight: FreightWithStatus,
): Image[] {
  const own = listArtifacts(freight);
  const upstreams = listUpstreams(stage, freight).filter(name =>
    Object.hasOwn(freight.status.currentlyIn, name),
  );
  const companions = upstreams
    .flatMap(name => listImages(index, name))
    .filter(({ tag }) => tag && own.some(it => it.tag === tag))
    .filter(({ name }) => !own.some(it => it.name === name));
  // If such an image has the tag of the last promoted version, the steps evidently update it
  // too, so it is not left behind.
  const promoted = index.snapshot.current
    .filter(it => it.stage === stage.name && it.promotionId)
    .flatMap(it => index.freight(it.freight) ?? [])
    .flatMap(listArtifacts);
  return listImages(index, stage.name).filter(
    ({ name, tag }) =>
      companions.some(it => it.name === name && it.tag !== tag) &&
      !promoted.some(it => it.tag === tag),
  );
}

function listArtifacts({ artifacts }: FreightWithStatus): Image[] {
  return artifacts.flatMap(it =>
    it.kind === 'image' ? { name: baseName(it.repository), tag: it.tag } : [],
  );
}

function listImages(index: SnapshotIndex, stage: string): Image[] {
  const images = index
    .conditionsIn(stage)
    .flatMap(it => it.workloads ?? [])
    .flatMap(it => it.images);
  return [...new Set(images)]
    .map(splitImage)
    .map(({ repository, tag }) => ({ name: baseName(repository), tag }));
}
