import { VersionPods } from '../model/serving';
import { useTexts } from '../texts/useTexts';

/** Describes the pods of one version, such as "2 pods ready, 1 not ready". */
export function usePodCount() {
  const t = useTexts();
  return ({ ready, total }: VersionPods): string => {
    if (ready === undefined || total === undefined) {
      return t('serving.rolledOut');
    }
    const count = t('serving.ready', { count: ready });
    return total > ready
      ? `${count}, ${t('serving.notReady', { number: String(total - ready) })}`
      : count;
  };
}
