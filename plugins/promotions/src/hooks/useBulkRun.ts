import { useEffect, useRef, useState } from 'react';
import { useBeforeUnload } from 'react-router-dom';
import { alertApiRef, useApi } from '@backstage/core-plugin-api';
import {
  BulkRow,
  Promotion,
} from '@promotions/backstage-plugin-promotions-common';
import { promotionsApiRef } from '../api';
import { BulkAction, carryOut, PossibleRow } from '../lib/bulk';
import { errorMessage } from '../lib/errorKind';
import { newIdempotencyKey } from '../lib/idempotencyKey';
import { useAction } from './useAction';
import { useTexts } from './useTexts';

/** Leaves browser connections free for the rest of the page. */
const AT_ONCE = 4;

export interface BulkResult {
  state: 'done' | 'failed';
  message?: string;
  promotion?: Promotion;
}

/**
 * Runs a bulk action. All attempts share an idempotency key, so no row is
 * promoted twice.
 */
export function useBulkRun(action: BulkAction) {
  const api = useApi(promotionsApiRef);
  const alerts = useApi(alertApiRef);
  const t = useTexts();
  const { busy, run } = useAction();
  const [key] = useState(newIdempotencyKey);
  const [results, setResults] = useState(new Map<BulkRow, BulkResult>());
  const waiting = useRef<PossibleRow[]>([]);
  const stop = () => {
    waiting.current = [];
  };
  const isLeft = useRef(false);
  const warn = (message: string) =>
    alerts.post({ message, severity: 'warning', display: 'permanent' });
  const onLeft = useRef(stop);
  onLeft.current = () => {
    const count = waiting.current.length;
    stop();
    if (count > 0) {
      warn(t('bulk.unsent', { action: t(`bulk.action.${action}`), count }));
    }
  };
  // The app's router cannot block the browser's Back button, so warn about
  // unsent rows on the next page.
  useEffect(() => {
    isLeft.current = false;
    return () => {
      isLeft.current = true;
      onLeft.current();
    };
  }, []);
  // Unsent rows would be lost when the page unloads.
  useBeforeUnload(event => busy && event.preventDefault());

  async function work(reason: string) {
    while (waiting.current.length > 0) {
      const [row] = waiting.current.splice(0, 1);
      const result = await carryOut(api, row, { action, reason, key }).then(
        (promotion): BulkResult => ({ state: 'done', promotion }),
        (error): BulkResult => ({
          state: 'failed',
          message: errorMessage(error),
        }),
      );
      if (isLeft.current && result.state === 'failed') {
        warn(
          t('bulk.failedLater', {
            action: t(`bulk.action.${action}`),
            name: row.pipeline.name,
          }),
        );
      }
      setResults(known => new Map(known).set(row, result));
    }
  }

  const start = (rows: PossibleRow[], reason: string) =>
    run(() => {
      waiting.current = [...rows];
      const again = new Set<BulkRow>(rows);
      setResults(
        known => new Map([...known].filter(([row]) => !again.has(row))),
      );
      return Promise.all(Array.from({ length: AT_ONCE }, () => work(reason)));
    });
  return { busy, results, start, stop };
}
