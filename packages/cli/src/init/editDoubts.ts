import { posix } from 'node:path';
import { environmentOf, mentions } from '../generate/environmentNames';
import { groupBy, unique } from '../generate/lists';
import { withoutOverridden } from './candidates';
import { isPlaceholder } from './imageValues';
import { Place, Request, Stage } from './model';
import { isAlias, nameOf } from './VersionField';

export interface Doubt {
  message: string;
  /** Whether the options already decide it, so that a warning is enough. */
  isSettled: boolean;
  /** Other edits that the user may mean. Only keys can select them. */
  variants?: Stage[][];
}

const tagsOf = ({ fields }: Stage) =>
  unique(fields.flatMap(it => it.tags ?? it.tag ?? []));

/** Whether a tag such as `latest` suggests that something else decides the version. */
const lacksVersion = (it: Place) =>
  !it.chart &&
  !it.digest &&
  !isAlias(it) &&
  (isPlaceholder(it.tag) || /^(?![a-f]{7,}$)\D+$/.test(it.tag ?? ''));

/** Returns the reasons why the edits of these stages may be wrong. */
export function editDoubts(stages: Stage[], all: Place[], request: Request) {
  const { image, named } = request;
  const doubts: Doubt[] = [];
  const add = (text: string, items: string[], doubt: Omit<Doubt, 'message'>) =>
    items.length > 0 &&
    doubts.push({ message: `${text}: ${unique(items).join(', ')}.`, ...doubt });
  const withFields = (fieldsOf: (stage: Stage, index: number) => Place[]) =>
    stages.map((stage, index) => ({
      ...stage,
      fields: fieldsOf(stage, index),
    }));

  const mixed = stages.filter(it => tagsOf(it).length > 1);
  const byTag = (stage: Stage) => groupBy(stage.fields, it => `${it.tag}`);
  add(
    'A promotion gives one tag to references that differ',
    mixed.map(it => `${it.name} has ${tagsOf(it).join(' and ')}`),
    {
      isSettled: mixed.every(stage => stage.fields.every(it => it.namedBy)),
      variants: mixed
        .flatMap(it => [...byTag(it).keys()])
        .map(index => withFields(it => byTag(it)[index] ?? it.fields)),
    },
  );
  add(
    'A promotion replaces a tag that is not a version, so CI or another file may decide what runs',
    stages
      .flatMap(it => it.fields)
      .filter(lacksVersion)
      .map(it => `${it.tag} in ${it.path}`),
    { isSettled: named.length > 0 },
  );
  const siblings = findSiblings(stages, all, request);
  add(
    'Other images have the same version in every stage, and stay behind',
    siblings.flat().map(it => it.repository ?? nameOf(it)),
    {
      isSettled: named.some(it => image ?? it.key),
      // A version has the digest of only one image.
      variants: siblings.flat().some(it => it.digest)
        ? []
        : [withFields((it, index) => [...it.fields, ...siblings[index]])],
    },
  );
  return doubts;
}

/** For each stage, the places of other images that have its version in every stage. */
function findSiblings(stages: Stage[], all: Place[], request: Request) {
  const { component, checkout } = request;
  const written = stages.flatMap(it => it.fields);
  // Unrelated components can all be at 1.0.0.
  const isDistinctive =
    unique(written.map(it => it.tag)).length > 1 ||
    !/^v?[\d.]{1,8}$/.test(`${written[0]?.tag}`);
  const environment = (it: Place, name: string) =>
    environmentOf(it.path, name)?.words.join() ?? posix.dirname(it.file);
  const isBeside = (it: Place, own: Place) =>
    it.path === own.path ||
    (environment(it, nameOf(it)) === environment(own, component) &&
      (isDistinctive ||
        posix.dirname(it.file) === posix.dirname(own.file) ||
        mentions(`${it.path} ${it.repository}`, component)));
  const others = all
    .filter(it => it.tag && !it.chart && !it.isLoose && !lacksVersion(it))
    .filter(
      it =>
        !written.some(
          own => own === it || (it.repository && nameOf(own) === nameOf(it)),
        ),
    );
  const found = stages.map(({ fields: [own] }) =>
    groupBy(
      others.filter(it => it.tag === own.tag && isBeside(it, own)),
      nameOf,
    )
      .map(group =>
        group.map(field => ({ field, ...field, rank: 0, words: [] })),
      )
      .flatMap(group => withoutOverridden(group, checkout))
      .map(it => it.field),
  );
  const isEverywhere = (it: Place) =>
    found.every(places => places.some(other => nameOf(other) === nameOf(it)));
  return found.map(places => places.filter(isEverywhere));
}
