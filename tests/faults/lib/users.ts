import { generateKeyPairSync, sign } from 'node:crypto';

const KEY = { kid: 'faults', alg: 'ES256' };
const { publicKey, privateKey } = generateKeyPairSync('ec', {
  namedCurve: 'P-256',
});

/** The keys with which the replicas verify user tokens. */
export const KEY_SET = {
  keys: [{ ...publicKey.export({ format: 'jwk' }), ...KEY }],
};

/** Issues the token that Backstage's auth plugin would give the user. */
export function userToken(name: string): string {
  const sub = `user:default/${name}`;
  const iat = Math.floor(Date.now() / 1000);
  const identity = { sub, iat, exp: iat + 3600 };
  const [, , uip] = jwt('vnd.backstage.limited-user', identity);
  return jwt('vnd.backstage.user', { ...identity, ent: [sub], uip }).join('.');
}

function jwt(typ: string, claims: object): string[] {
  const parts = [{ typ, alg: KEY.alg, kid: KEY.kid }, claims].map(part =>
    Buffer.from(JSON.stringify(part)).toString('base64url'),
  );
  const signature = sign('sha256', Buffer.from(parts.join('.')), {
    key: privateKey,
    dsaEncoding: 'ieee-p1363',
  });
  return [...parts, signature.toString('base64url')];
}
