import { Bundle } from '@sigstore/bundle';
import { Descriptor } from '../registry/Repository';
import { readBundle } from './bundles';
import { Claim, ClaimKind, matchesRepository, readClaim } from './claims';
import { Signer } from './Trust';

/** Problems quote certificates and payloads, which can be of any length. */
const MAX_PROBLEM_LENGTH = 300;

export interface Expectation {
  digest: string;
  signer: Signer;
  /** Pattern of the repository that provenance must name. */
  provenance?: string;
}

/** The result for one signature or provenance. */
export interface Finding {
  kind: ClaimKind;
  /** Why it does not count. Absent if it is valid. */
  problem?: string;
}

/** @returns undefined if the layer is malformed, or another attestation */
export function verifyLayer(
  layer: Descriptor,
  content: string,
  expected: Expectation,
): Finding | undefined {
  let claim: Claim | undefined;
  try {
    const bundle = readBundle(layer, content);
    claim = readClaim(bundle, content);
    if (claim) {
      assertValid(bundle, content, claim, expected);
    }
    return claim && { kind: claim.kind };
  } catch (error) {
    const problem = (error as Error).message.slice(0, MAX_PROBLEM_LENGTH);
    return claim && { kind: claim.kind, problem };
  }
}

function assertValid(
  bundle: Bundle,
  content: string,
  claim: Claim,
  { digest, signer, provenance = '' }: Expectation,
): void {
  const signed = signer.verify(bundle, Buffer.from(content));
  if (!claim.subjects.includes(digest)) {
    throw new Error('it is for another digest');
  }
  if (claim.kind !== 'provenance') {
    return;
  }
  if (!claim.repository || !matchesRepository(provenance, claim.repository)) {
    throw new Error(`it names ${claim.repository ?? 'no repository'}`);
  }
  // A CI job can write anything into provenance, but not into its certificate.
  if (signed.repository && !matchesRepository(provenance, signed.repository)) {
    throw new Error(`a job of ${signed.repository} signed it`);
  }
}
