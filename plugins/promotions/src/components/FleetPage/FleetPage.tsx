import { Outlet } from 'react-router-dom';
import { Container } from '@backstage/ui';
import { useFocusRecovery } from '../../hooks/useFocusRecovery';
import { FleetNav } from './FleetNav';
import styles from './FleetPage.module.css';

/** Layout and navigation of the pages that span all pipelines. */
export function FleetPage() {
  const focusRecovery = useFocusRecovery();
  return (
    <Container>
      <div className={styles.page} {...focusRecovery}>
        <FleetNav />
        <Outlet />
      </div>
    </Container>
  );
}
