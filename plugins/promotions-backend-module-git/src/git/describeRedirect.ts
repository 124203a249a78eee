import { repositoryName } from '@promotions/backstage-plugin-promotions-common';
import { tmpdir } from 'node:os';
import { Access } from './environment';
import { git } from './Git';

/**
 * Describes the redirect target of a repository as a sentence fragment, or
 * returns an empty string if it is unknown. Does not follow the redirect.
 */
export async function describeRedirect(access: Access): Promise<string> {
  const { stderr } = await git(
    ['ls-remote', '--quiet', '--', access.url, 'HEAD'],
    {
      cwd: tmpdir(),
      access,
      env: {
        GIT_DIR: '/dev/null',
        // Git redacts credentials in the trace.
        GIT_TRACE_CURL: '1',
        GIT_TRACE_CURL_NO_DATA: '1',
      },
      answers: [128],
    },
  ).catch(() => ({ stderr: '' }));
  const location = /<= Recv header: location: (\S+)/i.exec(stderr)?.[1];
  if (!location || !URL.canParse(location, access.url)) {
    return '';
  }
  const { protocol, origin, pathname } = new URL(location, access.url);
  if (!/^https?:$/.test(protocol)) {
    return '';
  }
  const name = repositoryName(origin + pathname.replace(/\/info\/refs$/, ''));
  return origin === new URL(access.url).origin
    ? ` to ${name}`
    : ` to ${name} on another host`;
}
