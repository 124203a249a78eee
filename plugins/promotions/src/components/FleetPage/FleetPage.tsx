import { Outlet } from 'react-router-dom';
import { Container } from '@backstage/ui';
import { useFocusRecovery } from '../../hooks/useFocusRecovery';
import { useInbox } from '../../hooks/useInbox';
import { FleetNav } from './FleetNav';
import styles from './FleetPage.module.css';

/** Layout and navigation of the pages that span all pipelines. */
export function FleetPage() {
  const focusRecovery = useFocusRecovery();
  const inbox = useInbox();
  return (
    <Container>
      <div className={styles.page} {...focusRecovery}>
        <FleetNav inbox={inbox.data} />
        <Outlet context={inbox} />
      </div>
    </Container>
  );
}
