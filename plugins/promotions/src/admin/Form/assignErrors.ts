import { FieldError } from '../../model/fieldErrors';
import { isWithin } from './field';

/**
 * Moves each error to the innermost of the paths that contains it. Errors
 * outside of all paths are `unassigned`.
 */
export function assignErrors(errors: FieldError[], paths: string[]) {
  const innermostFirst = [...paths].sort((a, b) => b.length - a.length);
  const assigned: FieldError[] = [];
  const unassigned: FieldError[] = [];
  for (const error of errors) {
    const path = innermostFirst.find(parent => isWithin(error.path, parent));
    if (path === undefined) {
      unassigned.push(error);
    } else {
      assigned.push({ ...error, path });
    }
  }
  return { assigned, unassigned };
}
