import { withoutScheme } from '@promotions/backstage-plugin-promotions-common/internal';
import {
  Address,
  addressOf,
  Registries,
} from '@promotions/backstage-plugin-promotions-node/internal';
import { Repository } from './Repository';

/** Versions have no scheme, so the grant decides whether TLS is used. */
export async function openRepository(
  registries: Registries,
  address: Address,
  context: Parameters<Registries['open']>[1],
) {
  const open = async (url: string) => {
    const session = await registries.open(url, context);
    const repository = new Repository(session, addressOf(url));
    return { repository, cache: session.cache };
  };
  const name = withoutScheme(address.url);
  return open(`https://${name}`).catch(error =>
    open(`http://${name}`).catch(() => Promise.reject(error)),
  );
}
