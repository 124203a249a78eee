import { Freight } from '@promotions/backstage-plugin-promotions-common';
import { repositoryKey } from '@promotions/backstage-plugin-promotions-common/internal';

export interface OwnCommit {
  repository: string;
  commit: string;
  branch?: string;
  tag?: string;
}

/** Returns the distinct commits that a version was built from. */
export function commitsOf({
  artifacts,
}: Pick<Freight, 'artifacts'>): OwnCommit[] {
  const commits = artifacts.flatMap((artifact): OwnCommit[] =>
    artifact.kind === 'commit' ? [artifact] : [],
  );
  return [
    ...new Map(
      commits.map(item => [
        `${repositoryKey(item.repository)} ${item.commit}`,
        item,
      ]),
    ).values(),
  ];
}
