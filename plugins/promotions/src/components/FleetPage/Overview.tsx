import { useOutletContext } from 'react-router-dom';
import { Inbox } from '../../hooks/useInbox';
import { Polled } from '../../hooks/usePolling';
import { FleetAttention } from '../FleetAttention';
import { MatrixPage } from '../MatrixPage';

/** The landing page: what needs a person, then the matrix. */
export function Overview() {
  return (
    <>
      <FleetAttention inbox={useOutletContext<Polled<Inbox>>()} />
      <MatrixPage />
    </>
  );
}
