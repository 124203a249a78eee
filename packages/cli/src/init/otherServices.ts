import { dirname } from 'node:path/posix';
import { mentions } from '../generate/environmentNames';
import { bearsName, isNamedAfter } from './placeNames';
import { lastSegment } from './imageValues';
import { nameIn } from './Manifests';
import { Place, Request, Stage } from './model';
import { overlayAt } from './overlays';

const imageOf = (it: Place) => it.repository && lastSegment(it.repository);

/** Finds the fields of a stage that belong to another service. A companion image, such as one for migrations, does not. */
export function findOtherServices({ fields }: Stage, request: Request) {
  const { component, image = component, checkout } = request;
  const named = fields.filter(place => {
    const workloads = (
      overlayAt(place.path, checkout.overlays)?.containers ?? []
    )
      .filter(it => it.repository === place.overlayImage)
      .map(it => it.manifest);
    const names = [place.manifest ?? [], workloads]
      .flat()
      .flatMap(it => [...it.file.split('/'), nameIn(it.value) ?? '']);
    return (
      isNamedAfter(place, component) ||
      bearsName([...names, ...place.key.map(String)], component)
    );
  });
  const images = [
    lastSegment(image),
    ...named.flatMap(it => imageOf(it) ?? []),
  ];
  const own = fields.filter(
    it => named.includes(it) || images.includes(imageOf(it) ?? ''),
  );
  const controllers = own.flatMap(it => it.controllers);
  const isDeployedApart = (place: Place) =>
    place.controllers.some(it => !controllers.includes(it));
  // An image that is not named after the component belongs to another service. The
  // exception: no file or object has the component's name either, and the image is set
  // in the same folder as the component's own.
  const isStoredApart = ({ repository, file }: Place) =>
    repository &&
    !mentions(lastSegment(repository), component) &&
    (named.length > 0 || own.every(it => dirname(it.file) !== dirname(file)));
  return fields
    .filter(it => own.length > 0 && !own.includes(it))
    .filter(it => isDeployedApart(it) || isStoredApart(it));
}
