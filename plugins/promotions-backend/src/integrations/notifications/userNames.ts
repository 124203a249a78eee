import { AuthService } from '@backstage/backend-plugin-api';
import { UserEntity } from '@backstage/catalog-model';
import { CatalogService } from '@backstage/plugin-catalog-node';
import {
  entityName,
  replaceNames,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { withoutTags } from './escape';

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
  let namesPeople = false;
  replaceNames(text, () => void (namesPeople = true));
  if (!namesPeople) {
    return text;
  }
  try {
    const known = [...new Set(listRefs(await loadFacts()))];
    const entityRefs: string[] = [];
    replaceKnown(text, known, ref => void entityRefs.push(ref));
    if (entityRefs.length === 0) {
      return text;
    }
    const { items } = await catalog.getEntitiesByRefs(
      { entityRefs, fields: ['kind', 'spec.profile.displayName'] },
      { credentials: await auth.getOwnServiceCredentials() },
    );
    return replaceKnown(text, known, ref => {
      const entity = items[entityRefs.indexOf(ref)] as UserEntity | undefined;
      const name = entity?.spec?.profile?.displayName;
      return name && withoutTags(name);
    });
  } catch {
    return text;
  }
}

function replaceKnown(
  text: string,
  known: string[],
  nameOf: (ref: string) => string | undefined,
): string {
  return replaceNames(text, (name, isActor) => {
    // A user and a group can have the same name. An actor is always a user, but
    // an approver can be either. Leave an ambiguous name unchanged.
    const refs = known.filter(
      ref => entityName(ref) === name && (!isActor || ref.startsWith('user:')),
    );
    return refs.length === 1 ? nameOf(refs[0]) : undefined;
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
