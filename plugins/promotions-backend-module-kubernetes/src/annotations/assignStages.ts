import { baseName } from '@promotions/backstage-plugin-promotions-common/internal';
import { matchesGlob } from '@promotions/backstage-plugin-promotions-common';
import { matchesLabels } from '../watch/labelSelector';
import { Member } from './member';
import { StageRow } from './settings';

/** The stage of a component's only Application, if it matches no row. */
export const ONLY_STAGE = 'live';

/**
 * Words that mark a preview Application. Previews are excluded by name, because
 * they often have the label or the namespace of a real stage.
 */
const PREVIEW_WORDS = ['pr', 'mr', 'preview'];

export const STAGE_LABEL = /(^|\/)(env|environment|stage)$/;

type Field = (member: Member) => string | undefined;

/** The fields that describe the Application itself, most explicit first. */
const OWN_FIELDS: Field[] = [
  ({ labels }) =>
    Object.keys(labels)
      .filter(key => STAGE_LABEL.test(key))
      .map(key => labels[key])
      .join(' '),
  ({ name }) => name,
  ({ destination }) => destination.namespace,
];

/** The fields that it shares with unrelated Applications. */
const SHARED_FIELDS: Field[] = [
  ({ destination }) => destination.name,
  ({ project }) => project,
  ({ instance }) => instance,
];

/**
 * Assigns each of a component's Applications to the first row that it matches.
 *
 * Words in a shared field count only if the field differs between the Applications,
 * and only for a stage that is still empty. Otherwise, `shop-ci` would be production
 * because the company's only Argo CD is called `prod`.
 *
 * @param members - with the stages of the last generation
 */
export function assignStages(
  members: Member[],
  rows: StageRow[],
  component: string,
): Member[] {
  const find = (member: Member, fields: Field[]) =>
    findStage(member, rows, fields, component);
  const own = members.map(member => find(member, OWN_FIELDS));
  const differing = SHARED_FIELDS.filter(
    field => new Set(members.map(field)).size > 1,
  );
  const staged = members.filter((_, n) => own[n]);
  return members.map((member, index) => {
    // Keep a stage that a shared field has assigned, even if the field no
    // longer differs because the other Applications were deleted.
    const keepsStage =
      member.stage &&
      find(member, [...OWN_FIELDS, ...SHARED_FIELDS]) === member.stage;
    const shared = keepsStage
      ? member.stage
      : find(member, [...OWN_FIELDS, ...differing]);
    // Only a shared field can tell Applications with one name apart.
    const hasNamesake = members.some(
      it => it !== member && it.name === member.name,
    );
    const isFree = keepsStage || hasNamesake || !own.includes(shared);
    const stage = own[index] ?? (isFree ? shared : undefined);
    const isOnly = members.length === 1 || keepsOnlyStage(member, staged);
    return { ...member, stage: stage ?? (isOnly ? ONLY_STAGE : undefined) };
  });
}

/**
 * Whether a member stays in `ONLY_STAGE` although the component now has more Applications. It
 * does if the second one is a preview, for example. An unrelated one such as `shop-ci`, which
 * was merely created first, leaves once other stages exist and it shares no image with them.
 */
function keepsOnlyStage({ stage, repositories }: Member, staged: Member[]) {
  const images = staged.flatMap(it => it.repositories ?? []).map(baseName);
  return (
    stage === ONLY_STAGE &&
    (images.length === 0 ||
      (repositories?.some(it => images.includes(baseName(it))) ?? true))
  );
}

function findStage(
  member: Member,
  rows: StageRow[],
  fields: Field[],
  component: string,
): string | undefined {
  // The component `dev-portal` does not make `dev-portal-prod` a dev stage.
  const hasAny = (text: string | undefined, words: string[] = []) => {
    const others = toWords(text).replace(toWords(component), ' ');
    return words.some(word => others.includes(toWords(word)));
  };
  const eligible = rows.filter(
    row => meetsKeys(row, member) && !hasAny(member.name, listExceptWords(row)),
  );
  let named: StageRow[] = [];
  for (const field of fields) {
    // If one field names two stages, a later one can decide between them.
    const found = (named.length > 0 ? named : eligible).filter(row =>
      hasAny(field(member), row.words),
    );
    named = found.length > 0 ? found : named;
  }
  const isClear = new Set(named.map(({ name }) => name)).size === 1;
  return eligible.find(row => !row.words || (isClear && named.includes(row)))
    ?.name;
}

/**
 * Returns the words that exclude an Application from a row. Defaults to the
 * preview words, unless the row's own name or words include one of them.
 */
function listExceptWords({ name, words = [], exceptWords }: StageRow) {
  const isForPreviews = [name, ...words].some(it => PREVIEW_WORDS.includes(it));
  return exceptWords ?? (isForPreviews ? [] : PREVIEW_WORDS);
}

function meetsKeys(row: StageRow, member: Member): boolean {
  const { instance, project, destination, labels } = member;
  const allows = (
    patterns: string[] | undefined,
    ...values: Array<string | undefined>
  ) =>
    patterns?.some(glob => values.some(it => it && matchesGlob(glob, it))) ??
    true;
  return (
    (!row.selector || matchesLabels(row.selector, labels)) &&
    allows(row.instances, instance) &&
    allows(row.projects, project) &&
    allows(row.clusters, destination.name, destination.server) &&
    allows(row.namespaces, destination.namespace)
  );
}

/** Surrounds each word with spaces. `pre-prod` and `non-prod` are one word each. */
function toWords(text = ''): string {
  return ` ${text.toLowerCase()} `
    .replace(/[^a-z0-9]+/g, ' ')
    .replace(/ (pre|non) (?=\S)/g, ' $1');
}
