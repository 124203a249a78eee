import { useEffect, useRef } from 'react';
import { useLocation, useOutletContext } from 'react-router-dom';
import { Inbox } from '../../promotion/ApprovalsPage/useInbox';
import { Polled } from '../../data/usePolling';
import { useTexts } from '../../texts/useTexts';
import { Empty } from '../../ui';
import { MATRIX_HASH, matrixQueryIn } from '../MatrixPage/query';
import { useMatrix } from '../MatrixPage/useMatrix';
import { FleetAttention } from '../FleetAttention';
import { MatrixPage } from '../MatrixPage';
import styles from './FleetPage.module.css';

const INIT_COMMAND = 'yarn promotions init <component> <gitops-checkout>';

/** The landing page: what needs a person, then the matrix. */
export function Overview() {
  const t = useTexts();
  const inbox = useOutletContext<Polled<Inbox>>();
  const section = useRef<HTMLElement>(null);
  const { hash, key, search } = useLocation();
  const query = matrixQueryIn(new URLSearchParams(search));
  const matrix = useMatrix(query);
  // Scroll to the matrix when a link sets its filter. On a small screen, the
  // matrix is out of view and the change would go unnoticed.
  useEffect(() => {
    if (hash === MATRIX_HASH) {
      section.current?.focus({ preventScroll: true });
      section.current?.scrollIntoView?.();
    }
  }, [hash, key]);
  const { order: _order, ...filter } = query;
  if (matrix.isEmpty && !Object.values(filter).some(Boolean)) {
    return (
      <Empty title={t('pipelines.empty')} hint={t('matrix.firstStep')}>
        <code>{INIT_COMMAND}</code>
      </Empty>
    );
  }
  return (
    <>
      <FleetAttention inbox={inbox} />
      <section
        ref={section}
        tabIndex={-1}
        aria-label={t('matrix.title')}
        className={styles.matrix}
      >
        <MatrixPage query={query} matrix={matrix} />
      </section>
    </>
  );
}
