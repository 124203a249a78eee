import { Link, useLocation } from 'react-router-dom';
import HelpOutlineIcon from '@material-ui/icons/HelpOutline';
import { findingsOf } from '@promotions/backstage-plugin-promotions-common/pages';
import { useTexts } from '../../texts/useTexts';
import { useFindingLabel } from '../../ui/useFindingTexts';
import { StageCardProps } from './props';
import styles from './StageCard.module.css';

/** Links to the manual's explanation of the stage's findings, in its panel. */
export function HelpLink(props: StageCardProps & { isIcon?: boolean }) {
  const t = useTexts();
  const { stage, isIcon } = props;
  const label = useFindingLabel()(findingsOf(stage)[0]);
  const name = t('stageCard.helpOf', { stage: stage.name, label });
  const search = new URLSearchParams(useLocation().search);
  search.set('stage', stage.name);
  search.set('view', 'help');
  return (
    <Link
      to={{ search: `${search}` }}
      className={isIcon ? styles.helpIcon : styles.textButton}
      aria-label={name}
      title={name}
      onClick={event => {
        // The panel manages its own history entry.
        if (!(event.ctrlKey || event.metaKey || event.shiftKey)) {
          event.preventDefault();
          props.onOpen(stage.name, 'help');
        }
      }}
    >
      {isIcon ? (
        <HelpOutlineIcon aria-hidden fontSize="inherit" />
      ) : (
        t('stageCard.help')
      )}
    </Link>
  );
}
