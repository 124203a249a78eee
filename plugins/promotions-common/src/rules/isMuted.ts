import { Pipeline } from '../model';

/** Whether the pipeline sends no notifications, because no team has requested it. */
export function isMuted({ generated }: Pick<Pipeline, 'generated'>): boolean {
  return generated?.notify === false;
}
