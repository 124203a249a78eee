import {
  apiLimits,
  Freeze,
  FreezeRequest,
  PromotionsApi,
} from '@promotions/backstage-plugin-promotions-common';
import { fieldErrorsOf } from '../../model/fieldErrors';
import { toName } from '../../model/toName';

export type FreezeDraft = Omit<FreezeRequest, 'name'> & { title: string };

/**
 * Creates a freeze with a name that is derived from its title. Titles can
 * repeat, so a name that is taken gets a random suffix.
 */
export async function createFreeze(
  api: Pick<PromotionsApi, 'createFreeze'>,
  { title, windows, ...draft }: FreezeDraft,
  now: Date,
): Promise<Freeze> {
  const create = (name: string) =>
    api.createFreeze({
      ...draft,
      name,
      ...(title !== name && { title }),
      windows: withStart(windows, now),
    });
  try {
    return await create(toName(title) || 'freeze');
  } catch (error) {
    if (!fieldErrorsOf(error).some(({ path }) => path === 'name')) {
      throw error;
    }
    const suffix = Math.random().toString(36).slice(2, 8);
    const stem = toName(title, apiLimits.name - suffix.length - 1) || 'freeze';
    return create(`${stem}-${suffix}`);
  }
}

/** Sets the start of the one-time windows that have none. */
export function withStart(windows: FreezeDraft['windows'], from: Date) {
  return windows.map(window =>
    'schedule' in window ? window : { from: from.toISOString(), ...window },
  );
}
