import { CHANGES } from '../releases/changes';
import { Developer } from '../shared/commit';
import { inMinutes, WORKDAYS } from './calendar';
import { Story } from './stories';

/** The stories of the components that use the template. Each release delays the first start. */
export const templatedStories: Record<string, Story> = {
  accounts: releases('ben', [8], { waitsInStaging: true }),
  cart: releases('wanda', [2], {
    rollbackReason: 'Carts lose items after sign-in.',
  }),
  inventory: releases('wanda', [5], {
    rollbackReason: 'Latency doubled in production.',
  }),
  mailer: releases('wanda', []),
};

/**
 * Ships the first version, and then one release on each of the days.
 *
 * @param options.waitsInStaging - the last release is not promoted to prod
 * @param options.rollbackReason - the first release is rolled back
 */
function releases(
  developer: Developer,
  days: number[],
  options: { waitsInStaging?: boolean; rollbackReason?: string } = {},
): Story {
  const { waitsInStaging, rollbackReason: reason } = options;
  return async team => {
    const ship = async (freight: string, day: number) => {
      await team.reaches(freight, 'dev');
      await team.promote(developer, { stage: 'staging', freight });
      if (!waitsInStaging || day !== days.at(-1)) {
        await team.at(day, 14);
        await team.promote(day % 2 ? 'rita' : 'rolf', {
          stage: 'prod',
          freight,
        });
      }
    };
    const first = await team.firstVersion();
    await ship(first, WORKDAYS);
    for (const day of days) {
      await team.at(day, 11);
      await ship(await team.release(developer, CHANGES[day]), day);
      if (reason && day === days[0]) {
        await team.company.clock.until(inMinutes(30 + day));
        await team.promote('sam', { stage: 'prod', freight: first, reason });
      }
    }
  };
}
