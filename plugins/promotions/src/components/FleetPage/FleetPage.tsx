import { Outlet } from 'react-router-dom';
import { Container } from '@backstage/ui';
import { useKeptFocus } from '../../hooks/useKeptFocus';
import { FleetNav } from './FleetNav';
import styles from './FleetPage.module.css';

/** The pages about all pipelines, with a way from each to the others. */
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
