import { useState } from 'react';
import { Link } from '@backstage/ui';
import OpenInNewIcon from '@material-ui/icons/OpenInNew';
import { BoardStage } from '@promotions/backstage-plugin-promotions-common';
import { useTexts } from '../../texts/useTexts';
import { Sentence } from '../../ui';
import styles from './StageCard.module.css';

const COLLAPSED_COUNT = 3;

/** Links to where a stage runs. One that cannot be evaluated says why. */
export function StageLinks(props: {
  stage: BoardStage;
  /** Optional. Defaults to all links of the stage. */
  links?: BoardStage['links'];
}) {
  const t = useTexts();
  const [isExpanded, setExpanded] = useState(false);
  const { stage, links = stage.links ?? [] } = props;
  // Never collapse a single link, because the button that reveals it would take
  // as much room.
  const more =
    links.length > COLLAPSED_COUNT + 1 ? links.length - COLLAPSED_COUNT : 0;
  if (links.length === 0) {
    return null;
  }
  return (
    <ul
      className={styles.flags}
      aria-label={t('stageLinks.of', { stage: stage.name })}
    >
      {links
        .slice(0, isExpanded ? undefined : links.length - more)
        .map(({ title, target, url, error = '' }, index) => {
          const name =
            target && stage.targets.length > 1
              ? t('stageLinks.onTarget', { title, target })
              : title;
          return (
            <li key={index}>
              {url ? (
                <Link
                  href={url}
                  target="_blank"
                  rel="noopener noreferrer"
                  variant="body-small"
                  className={styles.externalLink}
                >
                  {name}
                  <OpenInNewIcon aria-hidden fontSize="inherit" />
                </Link>
              ) : (
                <span className={styles.secondary}>
                  <Sentence text={t('stageLinks.failed', { name, error })} />
                </span>
              )}
            </li>
          );
        })}
      {more > 0 && (
        <li>
          <button
            type="button"
            className={styles.textButton}
            onClick={() => setExpanded(!isExpanded)}
          >
            {isExpanded
              ? t('graph.fewerTroubles')
              : t('checklist.more', { number: String(more) })}
          </button>
        </li>
      )}
    </ul>
  );
}
