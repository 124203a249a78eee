import { Outlet } from 'react-router-dom';
import { Container } from '@backstage/ui';
import { useKeptFocus } from '../../hooks/useKeptFocus';
import { FleetNav } from './FleetNav';
import styles from './FleetPage.module.css';

/** Layout and navigation of the pages that span all pipelines. */
export function FleetPage() {
  const keptFocus = useKeptFocus();
  return (
    <Container>
      <div className={styles.page} {...keptFocus}>
        <FleetNav />
        <Outlet />
      </div>
    </Container>
  );
}
