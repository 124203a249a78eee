import { createContext, useContext, useEffect } from 'react';
import { FieldError } from '../../model/fieldErrors';

/** A mounted input or group, and what prevents submitting it. */
export interface MountedField {
  path: string;
  problem?: string;
}

export const FormContext = createContext({
  mounted: new Set<MountedField>(),
  /** The backend's errors, assigned to mounted fields. */
  errors: [] as FieldError[],
  showProblems: false,
  /** Disables submitting while a preview loads. */
  setWaiting: (_isWaiting: boolean) => {},
});

/**
 * Returns the error to show at a field: the backend's, or `problem` once the
 * user has tried to submit. A problem prevents submitting.
 */
export function useFieldError(
  path: string,
  problem?: string,
): string | undefined {
  const { mounted, errors, showProblems } = useContext(FormContext);
  useEffect(() => {
    const field = { path, problem };
    mounted.add(field);
    return () => {
      mounted.delete(field);
    };
  }, [mounted, path, problem]);
  const messages = errors
    .filter(error => error.path === path)
    .map(({ message }) => message);
  return (showProblems && problem) || messages.join(' ') || undefined;
}
