import { generateKeyPairSync, sign } from 'node:crypto';
import { IncomingMessage } from 'node:http';
import { GROUP, OWNER, USERS } from './recipe';

const VALID_SECONDS = 24 * 3600;

/** Issues user tokens like Backstage's auth plugin, with the keys to verify them. */
export function issueTokens() {
  const keys = generateKeyPairSync('ec', { namedCurve: 'P-256' });
  const key = { alg: 'ES256', kid: 'bench' };
  const jwt = (typ: string, claims: object) => {
    const content = [{ typ, ...key }, claims]
      .map(part => Buffer.from(JSON.stringify(part)).toString('base64url'))
      .join('.');
    const signature = sign('sha256', Buffer.from(content), {
      key: keys.privateKey,
      dsaEncoding: 'ieee-p1363',
    });
    return `${content}.${signature.toString('base64url')}`;
  };
  /** The ownership claims by user, which the permission plugin requests. */
  const users: Record<string, string[]> = {};
  const issue = (name: string, ...groups: string[]) => {
    const iat = Math.floor(Date.now() / 1000);
    const sub = `user:default/${name}`;
    const claims = { sub, iat, exp: iat + VALID_SECONDS };
    const [, , uip] = jwt('vnd.backstage.limited-user', claims).split('.');
    users[sub] = [sub, ...groups];
    return jwt('vnd.backstage.user', { ...claims, ent: users[sub], uip });
  };
  return {
    developer: issue(USERS.developer, OWNER),
    approver: issue(USERS.approver, GROUP),
    users,
    keySet: { keys: [{ ...keys.publicKey.export({ format: 'jwk' }), ...key }] },
  };
}

/** Returns the response of the auth plugin's `userinfo` endpoint. */
export function describeUser(
  { headers }: IncomingMessage,
  users: Record<string, string[]>,
): string {
  const [, payload] = headers.authorization!.split('.');
  const { sub } = JSON.parse(Buffer.from(payload, 'base64url').toString());
  return JSON.stringify({ claims: { sub, ent: users[sub] } });
}
