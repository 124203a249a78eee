import { BoardStage } from '@promotions/backstage-plugin-promotions-common';
import { authorAfterBy } from '@promotions/backstage-plugin-promotions-common/pages';
import { useTexts } from '../../texts/useTexts';
import { CommitHash } from '../../ui';

/** Names the commits with which another tool deployed the current versions. */
export function ReleaseCommits(props: {
  stage: BoardStage;
  className: string;
}) {
  const t = useTexts();
  // One commit can set the versions of several origins.
  const commits = new Map(
    props.stage.current
      .flatMap(({ external }) => external?.commit ?? [])
      .map(it => [it.commit, it]),
  );
  return (
    <>
      {[...commits.values()].map(({ repository, commit, author }) => (
        <div key={commit} className={props.className}>
          {t('facts.setBy', { author: authorAfterBy(author) })}{' '}
          <CommitHash repository={repository} commit={commit} />
        </div>
      ))}
    </>
  );
}
