import { useEffect, useRef } from 'react';
import { alertApiRef, useApiHolder } from '@backstage/core-plugin-api';
import { errorMessage } from './errorKind';

/**
 * Shows an error as an alert if its form disappears. That happens when the
 * action failed because another user had already decided the request.
 */
export function useLastingError(error: Error | undefined): void {
  const alerts = useApiHolder().get(alertApiRef);
  const latest = useRef(error);
  latest.current = error;
  useEffect(
    () => () => {
      const message = latest.current && errorMessage(latest.current);
      if (message) {
        alerts?.post({ message, severity: 'warning' });
      }
    },
    [alerts],
  );
}
