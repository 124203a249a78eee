import { InfoCard } from '@backstage/core-components';
import { HomeWidget } from '../components/HomeWidget';
import { useTexts } from '../hooks/useTexts';

/** Wraps the widget in the card that the new frontend system provides. */
export function HomePageCard() {
  const t = useTexts();
  return (
    <InfoCard title={t('nav.label')}>
      <HomeWidget />
    </InfoCard>
  );
}
