import { Config } from '@backstage/config';
import { matchesGlob } from '@promotions/backstage-plugin-promotions-common';
import { TerminalError } from '@promotions/backstage-plugin-promotions-node';
import { parseJson } from '@promotions/backstage-plugin-promotions-node/internal';
import { Bundle } from '@sigstore/bundle';
import { ASN1Obj, crypto, dsse, X509Certificate } from '@sigstore/core';
import { TrustedRoot } from '@sigstore/protobuf-specs';
import {
  SignedEntity,
  toSignedEntity,
  toTrustMaterial,
  TrustMaterial,
  Verifier,
} from '@sigstore/verify';
import { SignatureConfig } from './config';

const KEYS = 'promotions.oci.signingKeys';
const TRUSTED_ROOT = 'promotions.oci.trustedRoot';
/** Fulcio's certificate extension "Source Repository URI". */
const SOURCE_REPOSITORY_OID = '1.3.6.1.4.1.57264.1.12';
/** The hashes that cosign 3 and key management services pair with a curve. */
const CURVE_HASHES: Record<string, string[]> = {
  secp384r1: ['sha384'],
  secp521r1: ['sha512'],
};

/** The key or identity that must have signed. */
export interface Signer {
  /** For messages, such as `the key release`. */
  name: string;
  /**
   * @returns the repository whose CI job signed, if a certificate names one
   * @throws Error with the reason why the signature is not the signer's
   */
  verify(bundle: Bundle, layer: Buffer): { repository?: string };
}

/** The keys and the Sigstore instances that administrators trust. */
export class Trust {
  readonly #keys: Array<{ name: string; key: crypto.KeyObject }>;
  readonly #roots: TrustMaterial[];

  /** @throws Error that names the invalid setting */
  constructor(config: Config) {
    this.#keys = (config.getOptionalConfigArray(KEYS) ?? []).map(key => ({
      name: key.getString('name'),
      key: readKey(key.getString('name'), key.getString('publicKey')),
    }));
    const root = config.getOptionalString(TRUSTED_ROOT);
    this.#roots = root === undefined ? [] : splitRoots(root).map(readRoot);
  }

  /** @throws TerminalError if its key or the trusted root is not configured */
  signer({ key, identity = '', issuer = '' }: SignatureConfig): Signer {
    return key ? this.#keySigner(key) : this.#keylessSigner(identity, issuer);
  }

  #keySigner(name: string): Signer {
    const keys = this.#keys.filter(key => key.name === name);
    if (keys.length === 0) {
      throw new TerminalError(
        `Unknown signing key ${name}. Ask an administrator to add it to ${KEYS}.`,
      );
    }
    return {
      name: `the key ${name}`,
      verify(bundle, layer) {
        if (!keys.some(({ key }) => isSignedWith(key, bundle, layer))) {
          throw new Error(
            keys.some(({ key }) => key.asymmetricKeyType === 'ed25519')
              ? 'it was made with another key, or with the Ed25519ph of cosign 3, which is not supported. Sign with an ECDSA or RSA key'
              : 'it was made with another key',
          );
        }
        return {};
      },
    };
  }

  #keylessSigner(identity: string, issuer: string): Signer {
    const roots = this.#roots;
    if (roots.length === 0) {
      throw new TerminalError(
        `Keyless signatures cannot be verified. Ask an administrator to set ${TRUSTED_ROOT}.`,
      );
    }
    return {
      name: identity,
      verify(bundle, layer) {
        const entity = toSignedEntity(bundle, layer);
        if (entity.key.$case !== 'certificate') {
          throw new Error('it was made with a key');
        }
        const found = verifyWithAny(
          roots,
          entity,
          entity.key.certificate,
        ).identity;
        const subject = found?.subjectAlternativeName;
        if (!subject || !matchesGlob(identity, subject)) {
          throw new Error(`its identity is ${subject}`);
        }
        if (found.extensions?.issuer !== issuer) {
          throw new Error(`its issuer is ${found.extensions?.issuer}`);
        }
        const extension = found.oids?.find(
          ({ oid }) => oid?.id.join('.') === SOURCE_REPOSITORY_OID,
        );
        return {
          repository:
            extension &&
            ASN1Obj.parseBuffer(Buffer.from(extension.value)).value.toString(),
        };
      },
    };
  }
}

function readKey(name: string, pem: string): crypto.KeyObject {
  try {
    return crypto.createPublicKey(pem.trim());
  } catch (cause) {
    throw new Error(
      `The key ${name} in ${KEYS} is invalid. Use a PEM-encoded public key, such as cosign.pub.`,
      { cause },
    );
  }
}

/** A configured key does not expire, so it needs no log entry or timestamp. */
function isSignedWith(
  key: crypto.KeyObject,
  { content }: Bundle,
  layer: Buffer,
): boolean {
  const [data, signature] =
    content.$case === 'messageSignature'
      ? [layer, content.messageSignature.signature]
      : [
          dsse.preAuthEncoding(
            content.dsseEnvelope.payloadType,
            content.dsseEnvelope.payload,
          ),
          content.dsseEnvelope.signatures[0].sig,
        ];
  const curve = key.asymmetricKeyDetails?.namedCurve ?? '';
  // The default is SHA-256, which cosign 2 uses with every curve.
  return [undefined, ...(CURVE_HASHES[curve] ?? [])].some(hash =>
    crypto.verify(data, key, signature, hash),
  );
}

/** Accepts one JSON document, or one per line as `gh` prints them. */
function splitRoots(text: string): string[] {
  return parseJson(text) ? [text] : text.trim().split(/\s*\n/);
}

/**
 * Roots are never merged, because each decides whether a log entry is required.
 *
 * @throws Error with the reason why the issuing root rejects the signature
 */
function verifyWithAny(
  roots: TrustMaterial[],
  entity: SignedEntity,
  { issuer }: X509Certificate,
) {
  const issuing = roots.filter(root =>
    root.certificateAuthorities.some(({ certChain }) =>
      certChain.some(({ subject }) => subject.equals(issuer)),
    ),
  );
  let failure: unknown = new Error(
    `its certificate authority is not in ${TRUSTED_ROOT}`,
  );
  for (const material of issuing) {
    try {
      // A private instance may have a timestamp authority instead of logs.
      return new Verifier(material, {
        tlogThreshold: Math.min(1, material.tlogs.length),
        ctlogThreshold: Math.min(1, material.ctlogs.length),
      }).verify(entity);
    } catch (error) {
      failure = error;
    }
  }
  throw failure;
}

function readRoot(json: string): TrustMaterial {
  let material: TrustMaterial | undefined;
  let cause: unknown;
  try {
    material = toTrustMaterial(TrustedRoot.fromJSON(JSON.parse(json)));
  } catch (error) {
    cause = error;
  }
  if (!material?.certificateAuthorities.length) {
    throw new Error(
      `${TRUSTED_ROOT} is invalid. Use the text of a trusted_root.json that has a certificate authority, or one such root per line.`,
      { cause },
    );
  }
  return material;
}
