import { posix } from 'node:path';
import {
  environmentOf,
  mentions,
  withoutEnvironment,
} from '../generate/environmentNames';
import { unique } from '../generate/lists';
import { withoutOverridden } from './candidates';
import { isPlaceholder, lastSegment } from './imageValues';
import { Place, Request, Stage } from './model';
import { findOtherServices } from './otherServices';
import { Address, isExact, toDoubt } from './question';
import { isAlias, nameOf } from './VersionField';

const tagsOf = (fields: Place[]) =>
  unique(fields.flatMap(it => it.tags ?? (it.tag || [])));

const isVersion = ({ tag = '' }: Place) =>
  !isPlaceholder(tag) && !/^(?![a-f]{7,}$)\D+$/.test(tag);

/**
 * Whether another image is unlikely to have the same tags by chance. A single short
 * version does not count, because unrelated components can all be at 1.0.0.
 */
const isDistinctive = (fields: Place[]) =>
  tagsOf(fields).length > 1 || !/^v?[\d.]{1,8}$/.test(`${fields[0]?.tag}`);

const describe = (it: Place) =>
  (it.repository ?? nameOf(it)) + (it.digest ? ' (or loses its digest)' : '');

/** Returns why the edits of these stages may be wrong, and others that the user may mean. */
export function editDoubts(stages: Stage[], all: Place[], request: Request) {
  const { component, image, named } = request;
  const written = stages.flatMap(it => it.fields);
  const mixed = stages.filter(it => tagsOf(it.fields).length > 1);
  const moving = written.filter(
    it => !it.chart && !isAlias(it) && !isVersion(it),
  );
  const siblings = findSiblings(stages, all, request);
  // An image with the same version in the same path is almost certainly released with
  // the component, if that version is distinctive or the image is named after the
  // component.
  const isCoupled = (it: Place) =>
    written.some(own => own.path === it.path) &&
    (isDistinctive(written) || mentions(it.repository ?? '', component));
  const behind = siblings.flat();
  const images = stages
    .map(({ fields: [first] }) => first)
    .filter(it => it.repository && !it.chart && !isAlias(it))
    .map(it => it.repository!);
  const names = unique(images.map(lastSegment));
  const isPerStage =
    names.length > 1 && unique(names.map(withoutEnvironment)).length === 1;
  const servicesIn = (list: Stage[]) =>
    list.flatMap(it => findOtherServices(it, request));
  const doubts = [
    ...toDoubt(
      `Promotions also write the version of ${component} to other services`,
      servicesIn(stages)
        .map(it => it.repository ?? it.path)
        .sort(),
      true,
    ),
    ...toDoubt(
      'Promotions copy one build to all of these, which is wrong if each environment needs its own',
      isPerStage ? images : [],
      named.length > 0 || !!image,
    ),
    ...toDoubt(
      'A promotion gives one tag to references that differ',
      mixed.map(it => `${it.name} has ${tagsOf(it.fields).join(' and ')}`),
      isExact(request),
    ),
    ...toDoubt(
      'A promotion replaces a tag that is not a version, so CI or another file may decide what runs',
      moving.map(it => `${it.tag} in ${it.path}`),
      named.length > 0 || moving.every(it => it.digest),
    ),
    ...toDoubt(
      'Other images have the same version in every stage, and stay behind',
      behind.map(describe),
      behind.some(isCoupled) ? isExact(request) : named.length > 0 || !!image,
    ),
  ];

  const withFields = (fieldsOf: (fields: Place[], index: number) => Place[]) =>
    stages.map((it, index) => ({ ...it, fields: fieldsOf(it.fields, index) }));
  const byTag = (fields: Place[]) => [
    ...Map.groupBy(fields, it => `${it.tag}`).values(),
  ];
  const variants = mixed
    .flatMap(it => [...byTag(it.fields).keys()])
    .map(index => withFields(fields => byTag(fields)[index] ?? fields));
  // Offer to update the other images too only if each has one repository in all stages.
  // A promotion copies only the component's image to the registry of each stage.
  const copies = [
    ...Map.groupBy(behind, it => `${it.repository} ${nameOf(it)}`).values(),
  ];
  if (
    behind[0] &&
    copies.length === [...Map.groupBy(behind, nameOf).values()].length
  ) {
    const together = withFields((fields, i) => [...fields, ...siblings[i]]);
    const services = servicesIn(together).map(nameOf);
    const companions = siblings.map(places =>
      places.filter(it => !services.includes(nameOf(it))),
    );
    // The variants that change only the component's own service come first.
    variants.push(
      withFields((fields, i) => [...fields, ...companions[i]]),
      stages,
      together,
    );
  }
  const address: Address = mixed.length > 0 ? 'key' : 'image';
  return { doubts, variants, address: variants[0] && address };
}

/** For each stage, the places of other images that have its version in every stage. */
function findSiblings(stages: Stage[], all: Place[], request: Request) {
  const { component, checkout } = request;
  const written = stages.flatMap(it => it.fields);
  const environment = (it: Place, name: string) =>
    environmentOf(it.path, name)?.words.join() ?? posix.dirname(it.file);
  const isBeside = (it: Place, own: Place) =>
    it.path === own.path ||
    (environment(it, nameOf(it)) === environment(own, component) &&
      (isDistinctive(written) ||
        posix.dirname(it.file) === posix.dirname(own.file) ||
        mentions(`${it.path} ${it.repository}`, component)));
  const isWritten = (it: Place) =>
    written.some(own =>
      it.repository || mentions(nameOf(it), component)
        ? nameOf(own) === nameOf(it)
        : own === it,
    );
  const others = all.filter(
    it => it.tag && !it.chart && !it.isLoose && isVersion(it) && !isWritten(it),
  );
  const found = stages.map(({ fields: [own] }) =>
    [
      ...Map.groupBy(
        others.filter(it => it.tag === own.tag && isBeside(it, own)),
        nameOf,
      ).values(),
    ]
      .map(group =>
        group.map(field => ({ ...field, field, rank: 0, words: [] })),
      )
      .flatMap(group => withoutOverridden(group, checkout))
      .map(it => it.field),
  );
  const isEverywhere = (it: Place) =>
    found.every(places => places.some(other => nameOf(other) === nameOf(it)));
  return found.map(places => places.filter(isEverywhere));
}
