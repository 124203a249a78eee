import {
  Freight,
  repositoryName,
} from '@promotions/backstage-plugin-promotions-common';

export const HASH = /^([0-9a-f]{40}|[0-9a-f]{64})$/;

/** The same for all spellings of an address; forges ignore the case of names. */
export function repositoryKey(url: string): string {
  return URL.canParse(url)
    ? `${new URL(url).host}/${repositoryName(url)}`.toLowerCase()
    : url;
}

export interface OwnCommit {
  repository: string;
  commit: string;
  branch?: string;
  tag?: string;
}

/** The commits that a version was made from, each once. */
export function commitsOf({
  artifacts,
}: Pick<Freight, 'artifacts'>): OwnCommit[] {
  const commits = artifacts.flatMap((artifact): OwnCommit[] =>
    artifact.kind === 'commit' ? [artifact] : [],
  );
  return [
    ...new Map(
      commits.map(one => [
        `${repositoryKey(one.repository)} ${one.commit}`,
        one,
      ]),
    ).values(),
  ];
}
