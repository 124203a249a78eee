import ArrowForwardIcon from '@material-ui/icons/ArrowForward';
import {
  Artifact,
  Board,
} from '@promotions/backstage-plugin-promotions-common';
import { declaredOrigin } from '@promotions/backstage-plugin-promotions-common/pages';
import { isGenerated } from '../../model/generated';
import { useTexts } from '../../texts/useTexts';
import styles from './Origins.module.css';

/** Shows where versions come from, and the stages that they enter first. */
export function Origins({ board }: { board: Board }) {
  const t = useTexts();
  const origins = board.origins
    .map(name => describeOrigin(board, name))
    .filter(({ stages }) => stages.length > 0);
  // The versions of a generated pipeline come from its stages.
  if (origins.length === 0 || isGenerated(board.pipeline)) {
    return null;
  }
  return (
    <ul aria-label={t('graph.origins')} className={styles.origins}>
      {origins.map(({ name, address, stages }) => (
        <li key={name}>
          <span className={styles.origin} title={address}>
            <b>{t('graph.origin')}</b>{' '}
            {[(board.origins.length > 1 || !address) && name, address]
              .filter(Boolean)
              .join(': ')}
          </span>
          <ArrowForwardIcon
            fontSize="inherit"
            titleAccess={t('graph.originOf')}
          />
          <span className={styles.stages}>{stages.join(', ')}</span>
        </li>
      ))}
    </ul>
  );
}

function describeOrigin({ freight, stages }: Board, name: string) {
  const newest = freight.find(it => declaredOrigin(it) === name);
  return {
    name,
    // A version is named after its first artifact.
    address: newest?.artifacts.slice(0, 1).map(addressOf)[0],
    stages: stages
      .filter(({ requests }) =>
        requests.some(
          it => it.sources.direct && (it.via ?? it.origin) === name,
        ),
      )
      .map(it => it.name),
  };
}

function addressOf(artifact: Artifact): string {
  return artifact.kind === 'generic'
    ? artifact.name
    : artifact.repository.replace(/^\w+:\/\//, '');
}
