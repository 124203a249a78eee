import { Artifact } from '@promotions/backstage-plugin-promotions-common';
import { unusedTags } from '@promotions/backstage-plugin-promotions-common/internal';
import {
  Discovery,
  KnownArtifact,
} from '@promotions/backstage-plugin-promotions-node';
import { Progress, Selected, TaggedBuild } from './BuildIndex';
import { isByTime, Selection } from './config';
import { digestOf, tagOf } from './withdrawals';

/** Returns the message and the notes that a poll reports about its new builds. */
export function explainSelection(
  selected: Pick<Selected, 'builds' | 'message' | 'isCut'> & {
    progress: Progress;
    /** The newest build before this poll. */
    previous: TaggedBuild | undefined;
  },
  poll: { selection: Selection; before: Progress; known: KnownArtifact[] },
): Pick<Discovery, 'message' | 'notes'> {
  const { builds, previous, isCut, progress } = selected;
  const { selection, before, known } = poll;
  const overwritten = builds.find(
    ({ tag, digest }) => tag === previous?.tag && digest !== previous.digest,
  );
  const movedBack =
    selection.tag && isEarlierVersion(builds.at(-1), known)
      ? `Tag ${selection.tag} points at an earlier version again. Policies never go back, so promote that version manually.`
      : undefined;
  const notes = [
    overwritten && (selection.tag ? movedBack : movedNote(overwritten)),
    progress.undated !== before.undated && progress.undated,
    isCut &&
      `Skipped older versions: the limit is ${selection.limit} per poll.`,
  ];
  return {
    message: selected.message ?? movedBack,
    notes: notes.flatMap(note => note || []),
  };
}

/**
 * Lists the candidates that became no version, unless they were skipped for
 * another reason.
 *
 * @param tags - the candidates, highest first
 * @param returned - the artifacts of this poll and all earlier ones
 */
export function findUnusedTags(
  tags: string[],
  returned: Artifact[],
  { waiting, skipped = [] }: Progress,
  selection: Selection,
) {
  // List none while tags are still being read, because the poll's message explains that.
  return unusedTags(waiting ? [] : [...tags].reverse(), returned.map(tagOf))
    .filter(tag => !skipped.some(({ name }) => name === tag))
    .map(name => ({ name, reason: whyUnused(selection) }));
}

function isEarlierVersion(
  build: TaggedBuild | undefined,
  known: KnownArtifact[],
): boolean {
  const position = known.findIndex(
    ({ artifact }) => digestOf(artifact) === build?.digest,
  );
  return position >= 0 && position < known.length - 1;
}

function whyUnused(selection: Selection): string {
  const overLimit = `beyond the limit of ${selection.limit} per poll`;
  if (isByTime(selection)) {
    return `Built before the newest image, another tag of a discovered image, or ${overLimit}.`;
  }
  return `Published before the first poll, ${overLimit}, or a lower tag that the origin would order as newer.`;
}

function movedNote({ kind, tag }: TaggedBuild): string | undefined {
  // A chart is withdrawn instead, which has an entry of its own.
  return kind === 'chart'
    ? undefined
    : `Tag ${tag} moved to another image, which counts as a new version. The earlier version keeps its digest.`;
}
