import { useCallback } from 'react';
import { useSearchParams } from 'react-router-dom';

/** Lists are written with commas. What is empty or false is taken out. */
export type AddressChange = Record<
  string,
  string | string[] | boolean | undefined
>;

/** The query of the address, and a way to change some of its parameters. */
export function useAddress(): [
  URLSearchParams,
  (change: AddressChange) => void,
] {
  const [params, setParams] = useSearchParams();
  const change = useCallback(
    (changes: AddressChange) =>
      setParams(
        known => {
          const next = new URLSearchParams(known);
          for (const [key, value] of Object.entries(changes)) {
            const text = String(value || '');
            if (text) {
              next.set(key, text);
            } else {
              next.delete(key);
            }
          }
          return next;
        },
        { replace: true },
      ),
    [setParams],
  );
  return [params, change];
}
