import { Link } from '@backstage/ui';
import {
  CommitArtifact,
  Freight,
  repositoryLinks,
} from '@promotions/backstage-plugin-promotions-common';
import { changeRequestIn } from '@promotions/backstage-plugin-promotions-common/pages';
import { useForge } from '../../data/useForge';
import { useTexts } from '../../texts/useTexts';
import { freightCommits } from '../../model/freightSubject';
import { ChangeRequestLink } from '../../promotion/Changes';

/**
 * Links to the source commits of freight and their change requests. The links
 * are derived from the freight and the app's integrations, without a request.
 */
export function CommitLinks({ freight }: { freight: Freight }) {
  const commits = freightCommits(freight);
  return (
    <>
      {commits.map(commit => (
        <CommitLink key={commit.name} of={commit} named={commits.length > 1} />
      ))}
    </>
  );
}

function CommitLink(props: { of: CommitArtifact; named: boolean }) {
  const t = useTexts();
  const { name, repository, commit, subject = '' } = props.of;
  const forge = useForge(repository);
  const links = repositoryLinks(forge, repository);
  if (!links) {
    return null;
  }
  const hash = commit.slice(0, 7);
  const number = props.of.changeRequest ?? changeRequestIn(subject, forge);
  return (
    <>
      <Link href={links.commit(commit)} target="_blank" variant="body-small">
        {props.named
          ? t('history.commitOf', { hash, artifact: name })
          : t('history.commit', { hash })}
      </Link>
      {number && (
        <ChangeRequestLink number={number} url={links.changeRequest(number)} />
      )}
    </>
  );
}
