import { useTexts } from './useTexts';

/**
 * Returns a function that joins the first names of a list and counts the rest.
 */
export function useShortList(most = 5): (names: string[]) => string {
  const t = useTexts();
  return names => {
    const first = names.slice(0, most).join(', ');
    const number = String(names.length - most);
    return names.length > most
      ? `${first} ${t('reach.more', { number })}`
      : first;
  };
}
