import { SessionCache } from '@promotions/backstage-plugin-promotions-node/internal';
import { hash } from 'node:crypto';
import { attachmentTag, Repository } from '../registry/Repository';
import { isSignatureLayer } from './bundles';
import { ClaimKind, PREDICATE_KINDS } from './claims';
import { SignatureConfig } from './config';
import { Signer } from './Trust';
import { Finding, verifyLayer } from './verifyLayer';

/** The longest time for which a deleted signature goes unnoticed. */
const PASS_CACHE_MS = 24 * 60 * 60_000;
/** Limits both the referrers of a digest and the layers of each. */
const MAX_ATTACHMENTS = 100;
const MAX_LAYER_BYTES = 4 * 1024 * 1024;

const COSIGN_SUFFIXES = { signature: '.sig', provenance: '.att' };

/**
 * Verifies the signatures and provenance of one digest. A pass is cached. After
 * a failure, the attachments are listed again, but only new ones are read.
 */
export class SignatureCheck {
  readonly #required: ClaimKind[];
  readonly #cacheKey: string;

  constructor(
    private readonly options: {
      repository: Repository;
      cache: SessionCache;
      digest: string;
      signer: Signer;
      config: SignatureConfig;
    },
  ) {
    const { repository, digest, config } = options;
    this.#required = [
      ...(config.provenanceOnly ? [] : (['signature'] as const)),
      ...(config.provenance ? (['provenance'] as const) : []),
    ];
    const scope = JSON.stringify([repository.address.url, digest, config]);
    this.#cacheKey = `signature ${hash('sha256', scope, 'base64')}`;
  }

  /** @returns the end of a sentence about the artifact, unless it passes */
  async findProblem(): Promise<string | undefined> {
    const { cache } = this.options;
    if ((cache.get<number>(this.#cacheKey) ?? 0) > Date.now()) {
      return undefined;
    }
    const findings: Finding[] = [];
    const missing = () =>
      this.#required.find(
        kind => !findings.some(it => it.kind === kind && !it.problem),
      );
    for await (const attachment of this.#attachments()) {
      findings.push(...(await this.#findingsIn(attachment)));
      if (!missing()) {
        cache.set(this.#cacheKey, Date.now() + PASS_CACHE_MS);
        return undefined;
      }
    }
    return this.#describe(missing()!, findings);
  }

  /** Yields the digests of the manifests that may contain a signature. */
  async *#attachments(): AsyncIterable<string> {
    const { repository, digest } = this.options;
    for (const kind of this.#required) {
      const tag = attachmentTag(digest, COSIGN_SUFFIXES[kind]);
      const tagged = await repository.digestOf(tag);
      if (tagged) {
        yield tagged;
      }
    }
    // Not filtered by `artifactType`, which some clients list incorrectly.
    const { descriptors } = await repository.referrers(digest);
    yield* descriptors.slice(-MAX_ATTACHMENTS).map(it => it.digest);
  }

  async #findingsIn(attachment: string): Promise<Finding[]> {
    const { repository, cache, digest, signer, config } = this.options;
    const key = `${this.#cacheKey} ${attachment}`;
    const cached = cache.get<Finding[]>(key);
    const manifest = cached ? undefined : await repository.manifest(attachment);
    if (!manifest) {
      return cached ?? [];
    }
    const { layers, annotations } = manifest.content;
    const candidates = (layers ?? []).filter(
      layer =>
        isSignatureLayer(layer) &&
        layer.size <= MAX_LAYER_BYTES &&
        this.#mayBeRequired(
          layer.annotations?.predicateType ??
            annotations?.['dev.sigstore.bundle.predicateType'],
        ),
    );
    const expected = { digest, signer, provenance: config.provenance };
    const findings: Finding[] = [];
    let isComplete = true;
    for (const layer of candidates.slice(-MAX_ATTACHMENTS)) {
      const content = await repository.text(layer.digest);
      isComplete &&= content !== undefined;
      const finding = content && verifyLayer(layer, content, expected);
      if (finding) {
        findings.push(finding);
      }
    }
    // Do not cache the result if a blob is missing. A registry that is still
    // replicating can have a manifest before its blobs.
    if (isComplete) {
      cache.set(key, findings);
    }
    return findings;
  }

  /**
   * Whether a layer with this annotated predicate type is worth downloading.
   * Annotations are not signed, so they are used only to skip layers such as SBOMs.
   */
  #mayBeRequired(predicateType: string | undefined): boolean {
    return (
      predicateType === undefined ||
      this.#required.some(kind => kind === PREDICATE_KINDS.get(predicateType))
    );
  }

  #describe(kind: ClaimKind, findings: Finding[]): string {
    const { signer, config } = this.options;
    const lack =
      kind === 'signature'
        ? `is not signed by ${signer.name}`
        : `has no provenance from ${config.provenance} that is signed by ${signer.name}`;
    const problem = findings.findLast(it => it.kind === kind)?.problem;
    return problem ? `${lack}. Its ${kind} was rejected: ${problem}` : lack;
  }
}
