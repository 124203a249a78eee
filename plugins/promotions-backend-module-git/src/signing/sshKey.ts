import { createHash } from 'node:crypto';
import type { PrivateKey } from 'sshpk';
import { KeyError, SigningKey } from './SigningKey';

const MAGIC = Buffer.from('SSHSIG');
const VERSION = uint32(1);
/** The namespace, a reserved field and the hash algorithm. */
const PARAMETERS = Buffer.concat(['git', '', 'sha512'].map(field));

/** Reads an SSH private key. Signs as in OpenSSH's `PROTOCOL.sshsig`. */
export async function readSshKey(
  text: string,
  passphrase?: string,
): Promise<SigningKey> {
  const key = await parse(text, passphrase);
  if (key.type === 'dsa') {
    throw new KeyError('is a DSA key. Use an Ed25519, ECDSA or RSA key.');
  }
  const publicKey = key.toPublic().toBuffer('rfc4253');
  return {
    identities: [],
    async sign(payload) {
      const digest = createHash('sha512').update(payload).digest();
      const signer = key.createSign(hashAlgorithm(key));
      signer.update(Buffer.concat([MAGIC, PARAMETERS, field(digest)]));
      const blob = Buffer.concat([
        MAGIC,
        VERSION,
        field(publicKey),
        PARAMETERS,
        field(withAlgorithm(key, signer.sign().toBuffer('ssh'))),
      ]);
      const lines = blob.toString('base64').replace(/.{1,70}/g, '$&\n');
      return `-----BEGIN SSH SIGNATURE-----\n${lines}-----END SSH SIGNATURE-----\n`;
    },
  };
}

/** Drops the parser's errors, which may quote the key. */
async function parse(text: string, passphrase?: string): Promise<PrivateKey> {
  const { default: sshpk } = await import('sshpk');
  try {
    return sshpk.parsePrivateKey(text, 'pem');
  } catch (error) {
    if (!(error instanceof sshpk.KeyEncryptedError)) {
      throw new KeyError(KeyError.INVALID);
    }
  }
  if (passphrase === undefined) {
    throw new KeyError(KeyError.NO_PASSPHRASE);
  }
  try {
    return sshpk.parsePrivateKey(text, 'pem', { passphrase });
  } catch {
    throw new KeyError(KeyError.WRONG_PASSPHRASE);
  }
}

/**
 * `sshpk` infers the curve from the length of a signature, and fails if that
 * starts with a zero byte.
 */
function withAlgorithm({ type, curve }: PrivateKey, signature: Buffer): Buffer {
  if (type !== 'ecdsa') {
    return signature;
  }
  const value = signature.subarray(4 + signature.readUInt32BE());
  return Buffer.concat([field(`ecdsa-sha2-${curve}`), value]);
}

/** ECDSA ties the hash to the curve; see RFC 5656, section 6.2.1. */
function hashAlgorithm({ type, size }: PrivateKey) {
  if (type !== 'ecdsa' || size > 384) {
    return 'sha512';
  }
  return size > 256 ? 'sha384' : 'sha256';
}

function field(value: string | Buffer): Buffer {
  const bytes = Buffer.from(value);
  return Buffer.concat([uint32(bytes.length), bytes]);
}

function uint32(value: number): Buffer {
  const bytes = Buffer.alloc(4);
  bytes.writeUInt32BE(value);
  return bytes;
}
