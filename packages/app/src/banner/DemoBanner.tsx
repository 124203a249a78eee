import { configApiRef, useApi } from '@backstage/frontend-plugin-api';
import { ButtonLink, Text } from '@backstage/ui';
import styles from './DemoBanner.module.css';

const TOUR_START = '/catalog/default/component/podinfo/promotions';

/** Discloses that the history is simulated, and links to the tour's first step. */
export function DemoBanner() {
  if (!useApi(configApiRef).getOptionalBoolean('demo.simulatedHistory')) {
    return null;
  }
  return (
    <aside aria-label="About this demo" className={styles.banner}>
      <Text>
        <strong>The company and its history are simulated.</strong> The
        promotions and git commits are real.
      </Text>
      <ButtonLink href={TOUR_START} size="small" variant="primary">
        Start the tour: promote Podinfo
      </ButtonLink>
    </aside>
  );
}
