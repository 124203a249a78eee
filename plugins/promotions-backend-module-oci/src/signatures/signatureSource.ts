import {
  ChartArtifact,
  ImageArtifact,
} from '@promotions/backstage-plugin-promotions-common';
import {
  ConditionReport,
  ConditionSource,
  createConditionSource,
  isTerminal,
  SourceContext,
  TerminalError,
} from '@promotions/backstage-plugin-promotions-node';
import {
  Address,
  readAddress,
  Registries,
} from '@promotions/backstage-plugin-promotions-node/internal';
import { openRepository } from '../registry/openRepository';
import { readReference, referenceOf } from '../registry/reference';
import { signatureConfig, SignatureConfig } from './config';
import { SignatureCheck } from './SignatureCheck';
import { Signer, Trust } from './Trust';

type Context = SourceContext<SignatureConfig>;
type Signable = ImageArtifact | ChartArtifact;

/** The condition source `signature`. */
export function createSignatureSource(
  registries: Registries,
  trust: Trust,
): ConditionSource {
  return createConditionSource({
    uses: 'signature',
    description:
      "Whether a version's images and charts have a trusted cosign signature",
    schema: signatureConfig,
    secretFields: [],
    literalInPolicies: true,
    async probe(context) {
      try {
        return await report(registries, trust.signer(context.config), context);
      } catch (error) {
        // Waiting does not help, so the requirement is blocked at once.
        if (isTerminal(error)) {
          const { message } = error as Error;
          return { status: 'False', reason: 'NotVerifiable', message };
        }
        throw error;
      }
    },
  });
}

async function report(
  registries: Registries,
  signer: Signer,
  context: Context,
): Promise<ConditionReport> {
  const { config, freight = [] } = context;
  const artifacts = freight
    .flatMap(version => version.artifacts)
    .filter(it => it.kind === 'image' || it.kind === 'chart');
  if (freight.length === 0) {
    return { status: 'Unknown', message: 'The stage has no version.' };
  }
  // Otherwise, a document could pass by leaving its images out of the version.
  if (artifacts.length === 0) {
    return {
      status: config.allowEmpty ? 'True' : 'False',
      reason: 'NothingToVerify',
      message: 'The version has no image or chart to verify.',
    };
  }
  const results = await Promise.all(
    artifacts.map(async artifact => {
      const name = nameOf(artifact);
      const problem = await findProblem(
        registries,
        artifact,
        signer,
        context,
      ).catch(cause => {
        // `isTerminal` follows the cause.
        throw new Error(`Cannot verify ${name}. ${cause.message}`, { cause });
      });
      return problem ? [`${name} ${problem}.`] : [];
    }),
  );
  const problems = results.flat();
  const origin = config.provenance ? `, built from ${config.provenance}` : '';
  return problems.length > 0
    ? { status: 'False', reason: 'NotSigned', message: problems.join(' ') }
    : {
        status: 'True',
        reason: 'Signed',
        message: `Signed by ${signer.name}${origin}.`,
      };
}

async function findProblem(
  registries: Registries,
  artifact: Signable,
  signer: Signer,
  context: Context,
): Promise<string | undefined> {
  if (artifact.kind === 'chart' && /^https?:/.test(artifact.repository)) {
    return 'has no digest, because it is not in an OCI registry';
  }
  if (artifact.kind === 'image' && !artifact.digest) {
    return 'has no digest. Create the version with one, or grant the registry';
  }
  const reference = readReference(referenceOf(artifact));
  if (!reference) {
    throw new TerminalError('Its name is invalid.');
  }
  const { config, copies = [] } = context;
  const problemIn = async (address: Address) => {
    const opened = await openRepository(registries, address, context);
    // Charts are installed by version, so their tag is resolved every time.
    const digest =
      reference.digest ?? (await opened.repository.resolveTag(reference.tag!));
    return digest
      ? new SignatureCheck({ ...opened, digest, signer, config }).findProblem()
      : 'was not found in the registry';
  };
  const atSource = problemIn(reference.address);
  // If the check fails at the source, try the copies. A signature covers the digest,
  // so it is valid in any registry, and the source may have deleted the image.
  if (reference.digest && (await atSource.catch(Boolean))) {
    for (const address of [...new Set(copies)].flatMap(
      it => readAddress(it) ?? [],
    )) {
      if (!(await problemIn(address).catch(Boolean))) {
        return undefined;
      }
    }
  }
  return atSource;
}

function nameOf(artifact: Signable): string {
  const version =
    artifact.kind === 'chart'
      ? artifact.version
      : (artifact.tag ?? artifact.digest);
  return `${artifact.name} ${version}`;
}
