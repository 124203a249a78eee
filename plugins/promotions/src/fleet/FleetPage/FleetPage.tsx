import { Outlet } from 'react-router-dom';
import { Container } from '@backstage/ui';
import { useAutomationPaused } from './useAutomationPaused';
import { EnvironmentsContext } from '../../data/environmentTitles';
import { useFleetChoices } from '../../data/useFleetChoices';
import { useFocusRecovery } from '../../navigation/useFocusRecovery';
import { useInbox } from '../../promotion/ApprovalsPage/useInbox';
import { AutomationPausedAlert, StaleAlert, themeClassName } from '../../ui';
import { FleetNav } from './FleetNav';
import styles from './FleetPage.module.css';

/** Layout and navigation of the pages that span all pipelines. */
export function FleetPage() {
  const focusRecovery = useFocusRecovery();
  const inbox = useInbox();
  const isPaused = useAutomationPaused();
  const choices = useFleetChoices();
  return (
    <Container mb="0" className={themeClassName}>
      <div className={styles.page} {...focusRecovery}>
        <FleetNav inbox={inbox.data} />
        <StaleAlert />
        {isPaused && <AutomationPausedAlert />}
        <EnvironmentsContext.Provider value={choices.data?.environments}>
          <Outlet context={inbox} />
        </EnvironmentsContext.Provider>
      </div>
    </Container>
  );
}
