import { useTexts } from '../../texts/useTexts';
import { Actors } from '../../ui';

/** Lists the groups and users who have a permission that the user lacks. */
export function Contacts(props: { who?: string[]; plain?: boolean }) {
  const t = useTexts();
  const { who = [], plain } = props;
  return who.length > 0 ? (
    <>
      {' '}
      {t('action.contacts')} <Actors actors={who} plain={plain} />.
    </>
  ) : null;
}
