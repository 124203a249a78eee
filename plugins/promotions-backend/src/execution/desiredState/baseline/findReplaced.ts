import {
  Artifact,
  Freight,
  artifactRevisions,
} from '@promotions/backstage-plugin-promotions-common';
import {
  artifactSlot,
  isFileHash,
  isPlaceholder,
  isPublicValue,
  versionScorer,
  parseReference,
  withJoinedDigests,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { WrittenField } from '../../../database/promotions/versionFields';

const isVersion = (text: string) =>
  /^\w[\w.+-]{0,127}$/.test(text) && !isPlaceholder(text);

/** A field that a promotion set to one of its artifacts. */
interface Replacement {
  artifact: Artifact;
  field: WrittenField;
  replaced: string;
}

/**
 * Identifies what a release replaced in its version fields: known freight, or
 * else its artifacts. Undefined if that is the release, or a field had no value.
 */
export function findReplaced(
  release: Freight,
  fields: WrittenField[],
  known: Freight[],
): { id?: string; artifacts: Artifact[] } | undefined {
  const all = listReplacements(release, fields);
  const isNamed = (freight: Freight) => wereNaming(all, freight);
  if (isNamed(release)) {
    return undefined;
  }
  // Skip a commit that the old value does not identify: a tag can mention the commit
  // of its build without identifying it. Every other artifact must be identified.
  const artifacts = all.flatMap(it => {
    const earlier = earlierArtifact(it);
    return earlier || it.artifact.kind !== 'commit' ? [earlier] : [];
  });
  return (
    known.find(isNamed) ??
    (artifacts.length > 0 && artifacts.every(it => it !== undefined)
      ? { artifacts }
      : undefined)
  );
}

/** Whether the fields named a release before it was written to them. */
export function wasWritten(release: Freight, fields: WrittenField[]): boolean {
  const all = listReplacements(release, fields);
  return all.length > 0 && wereNaming(all, release);
}

function listReplacements({ artifacts }: Freight, fields: WrittenField[]) {
  return artifacts.flatMap(it => replacementOf(it, fields) ?? []);
}

function wereNaming(all: Replacement[], { artifacts }: Freight): boolean {
  return all.every(({ artifact, replaced }) =>
    versionScorer(replaced)({
      artifacts: artifacts.filter(
        it => artifactSlot(it) === artifactSlot(artifact),
      ),
    }),
  );
}

/** Artifacts can share a version number, so the field's key decides among them. */
function replacementOf(
  artifact: Artifact,
  fields: WrittenField[],
): Replacement | undefined {
  const before = withJoinedDigests(
    fields.map(it => ({ ...it, value: it.replaced })),
  );
  const naming = withJoinedDigests(fields)
    .map((field, n) => ({ ...field, replaced: before[n]?.value }))
    .filter(
      it =>
        !isFileHash(it) &&
        versionScorer(it.value ?? '')({ artifacts: [artifact] }),
    );
  const fit = ({ key = [], value }: WrittenField) =>
    2 * Number(/image|tag/i.test(key.join()) === (artifact.kind === 'image')) +
    Number(
      [...key, value]
        .join('/')
        .split(/[/=:@]/)
        .includes(artifact.name),
    );
  const [best] = naming.sort((a, b) => fit(b) - fit(a));
  return best && { artifact, field: best, replaced: best.replaced ?? '' };
}

function earlierArtifact({
  artifact,
  field,
  replaced,
}: Replacement): Artifact | undefined {
  // Every reader of the pipeline can see an artifact, so do not build one from a private value.
  if (!isPublicValue({ ...field, value: replaced })) {
    return undefined;
  }
  const { value = '' } = field;
  const [revision] = artifactRevisions(artifact);
  // The steps may write text around the version, as in `?ref=v1.2.0`.
  const [prefix, suffix] = value.split(revision);
  const inner =
    suffix !== undefined &&
    replaced.startsWith(prefix) &&
    replaced.endsWith(suffix)
      ? replaced.slice(prefix.length, replaced.length - suffix.length)
      : '';
  const version = isVersion(inner) ? inner : undefined;
  const { kind, name } = artifact;
  if (kind === 'image') {
    const [written, earlier] = [value, replaced].map(parseReference);
    const { tag, digest } = version
      ? { tag: version, digest: undefined }
      : earlier;
    const isWritable =
      version ||
      (written.repository === earlier.repository &&
        (written.tag ?? artifact.tag) === artifact.tag);
    return isWritable && (tag ? isVersion(tag) : digest)
      ? { kind, name, repository: artifact.repository, tag, digest }
      : undefined;
  }
  if (version === undefined) {
    return undefined;
  }
  if (kind === 'generic') {
    return { kind, name, version };
  }
  const { repository } = artifact;
  return kind === 'chart'
    ? { kind, name, repository, version }
    : { kind, name, repository, commit: version };
}
