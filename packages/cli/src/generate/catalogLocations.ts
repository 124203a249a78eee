import { toHttpUrl } from '@promotions/backstage-plugin-promotions-common/internal';
import { existsSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import { Io } from '../io';
import { locationIn } from './administration/entities';
import { gitIn } from '../init/checkout';

/** The location prefix of the checkout that has the file, if it has a remote. */
export async function remoteLocation(file: string, io: Io): Promise<string[]> {
  let folder = dirname(resolve(io.cwd, file));
  while (!existsSync(folder)) {
    folder = dirname(folder);
  }
  const remote = await gitIn(folder)('remote', 'get-url', 'origin');
  const url = remote && toHttpUrl(remote);
  return url ? [locationIn(url)] : [];
}
