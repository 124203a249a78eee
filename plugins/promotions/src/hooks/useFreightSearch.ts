import { useEffect, useState } from 'react';
import { LiveBoard } from './useBoard';

const PAUSE = 250;

/**
 * Searches all freight in the backend, including freight that is not loaded.
 *
 * @returns whether the search is in progress
 */
export function useFreightSearch(
  find: LiveBoard['find'],
  query: string,
): boolean {
  const text = query.trim();
  const [answered, setAnswered] = useState('');
  useEffect(() => {
    if (!text) {
      return undefined;
    }
    let gone = false;
    const timer = setTimeout(() => {
      // On failure, the loaded freight is still searched.
      find(text)
        .catch(() => undefined)
        .then(() => !gone && setAnswered(text));
    }, PAUSE);
    return () => {
      gone = true;
      clearTimeout(timer);
    };
  }, [find, text]);
  return text !== '' && answered !== text;
}
