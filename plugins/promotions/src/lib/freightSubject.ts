import {
  CommitArtifact,
  Freight,
} from '@promotions/backstage-plugin-promotions-common';

/** The commits that it was made of. */
export function freightCommits(freight: Freight): CommitArtifact[] {
  return freight.artifacts.filter(
    (artifact): artifact is CommitArtifact => artifact.kind === 'commit',
  );
}

/** What its author says is new in it. */
export function freightSubject(freight: Freight): string | undefined {
  return freightCommits(freight)[0]?.subject;
}

/** Who wrote what is new in it, where that is known. */
export function freightAuthor(freight: Freight): string | undefined {
  return freightCommits(freight)[0]?.author;
}
