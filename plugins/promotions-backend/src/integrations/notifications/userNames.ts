import { AuthService } from '@backstage/backend-plugin-api';
import { UserEntity } from '@backstage/catalog-model';
import { CatalogService } from '@backstage/plugin-catalog-node';
import { entityName } from '@promotions/backstage-plugin-promotions-common/engine';
import { withoutTags } from './escape';

const NAME = /\w(?:[\w./-]*\w)?/.source;
const ITEM = `(?:the owner \\()?${NAME}`;
/** The comment that follows the name of a user who has rejected a version. */
const COMMENT = /(?<!owner) \([^()]*\)/.source;
/**
 * The lists in which messages name users and groups. Stored messages have only
 * their short names, which a stage or a file elsewhere in the text can share.
 */
const NAME_LIST = new RegExp(
  `\\b([Bb]y |[Aa]sk |approvals? from |approvers in |Every approver \\()(${ITEM}(?:(?:${COMMENT}|\\))?(?:, | and | or )${ITEM})*)`,
  'g',
);

/**
 * Replaces the short names in a text with display names. The text stays as it is
 * if the catalog fails, so that an outage does not hold back an alarm.
 *
 * @param loadFacts - returns the data that the text was built from. Only the users
 *   and groups whose entity refs it contains are replaced.
 */
export async function withDisplayNames(
  {
    catalog,
    auth,
  }: { catalog: Pick<CatalogService, 'getEntitiesByRefs'>; auth: AuthService },
  text: string,
  loadFacts: () => Promise<unknown>,
): Promise<string> {
  if (!text.match(NAME_LIST)) {
    return text;
  }
  try {
    const known = [...new Set(listRefs(await loadFacts()))];
    const entityRefs: string[] = [];
    replaceNames(text, known, ref => void entityRefs.push(ref));
    if (entityRefs.length === 0) {
      return text;
    }
    const { items } = await catalog.getEntitiesByRefs(
      { entityRefs, fields: ['kind', 'spec.profile.displayName'] },
      { credentials: await auth.getOwnServiceCredentials() },
    );
    return replaceNames(text, known, ref => {
      const entity = items[entityRefs.indexOf(ref)] as UserEntity | undefined;
      const name = entity?.spec?.profile?.displayName;
      return name && withoutTags(name);
    });
  } catch {
    return text;
  }
}

function replaceNames(
  text: string,
  known: string[],
  nameOf: (ref: string) => string | undefined,
): string {
  return text.replace(NAME_LIST, (_, intro: string, list: string) => {
    // Only users act, but a group of the same name can be an approver.
    const kind = intro.toLowerCase() === 'by ' ? 'user:' : '';
    const named = list.replace(new RegExp(`${COMMENT}|${NAME}`, 'g'), word => {
      const refs = known.filter(
        ref => ref.startsWith(kind) && entityName(ref) === word,
      );
      return (refs.length === 1 && nameOf(refs[0])) || word;
    });
    return intro + named;
  });
}

function listRefs(value: unknown): string[] {
  if (typeof value === 'string') {
    return /^(user|group):\S+\/\S+$/.test(value) ? [value] : [];
  }
  return typeof value === 'object'
    ? Object.values(value ?? {}).flatMap(listRefs)
    : [];
}
