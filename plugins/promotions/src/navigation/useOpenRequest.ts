import { useTabState } from './useTabState';

/** Returns a function that opens the request view on the entity tab. */
export function useOpenRequest(): (stage: string, freight: string[]) => void {
  const [, change] = useTabState();
  return (stage, freight) => change({ stage, request: freight.join() });
}
