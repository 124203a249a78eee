import { ENGINE_ACTOR, Freight } from '../model';

/** Whether freight was created as a baseline, and its origin has not listed it. */
export function isUnlisted({ createdBy }: Pick<Freight, 'createdBy'>): boolean {
  return createdBy === ENGINE_ACTOR;
}
