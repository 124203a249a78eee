import { AuthService } from '@backstage/backend-plugin-api';
import { UserEntity } from '@backstage/catalog-model';
import { CatalogService } from '@backstage/plugin-catalog-node';
import { personName } from '@promotions/backstage-plugin-promotions-common/engine';

/** Returns a function that names these users as the pages do. */
export async function loadUserNames(
  {
    catalog,
    auth,
  }: { catalog: Pick<CatalogService, 'getEntitiesByRefs'>; auth: AuthService },
  entityRefs: string[],
): Promise<(ref: string) => string> {
  try {
    const { items } = await catalog.getEntitiesByRefs(
      { entityRefs, fields: ['kind', 'spec.profile.displayName'] },
      { credentials: await auth.getOwnServiceCredentials() },
    );
    return ref =>
      (items[entityRefs.indexOf(ref)] as UserEntity | undefined)?.spec?.profile
        ?.displayName ?? personName(ref);
  } catch {
    // An outage of the catalog must not delay an alarm.
    return personName;
  }
}
