import { TemplatedComponent } from '../components';
import { CHANGES } from '../releases/changes';
import { DEVELOPERS } from '../shared/commit';
import { inMinutes, WORKDAYS } from './calendar';
import { Story } from './stories';

/** By component: which of its releases was rolled back, and why. */
const ROLLBACKS: Record<string, { release: number; reason: string }> = {
  cart: { release: 1, reason: 'Carts lose items after sign-in.' },
  pricing: { release: 2, reason: 'Latency doubled in production.' },
};

/**
 * Regular releases of a component that uses the template. The index varies the
 * versions, the dates and how far the newest version has come.
 */
export function templatedStory(
  { name, owner }: TemplatedComponent,
  index: number,
): Story {
  const older = 21 - ((index * 3) % 10);
  // Few releases, because each one delays the first start.
  const days = [...(name in ROLLBACKS ? [WORKDAYS] : []), older, older - 10];
  const payments = index % 2 ? 'ada' : 'ben';
  const developer = owner === 'team-web' ? 'wanda' : payments;

  return async team => {
    const { clock } = team.company;
    const first = `${1 + (index % 4)}.${(index * 5) % 13}.0`;
    await team.source.create(first, DEVELOPERS[developer]);
    let previous = '';
    for (const [release, day] of days.entries()) {
      const isNewest = release === days.length - 1;
      const change = CHANGES[(index * 5 + release * 3) % CHANGES.length];
      await team.at(day, 11);
      const freight = await team.release(developer, change);
      await team.reaches(freight, 'dev');
      if (isNewest && index % 7 === 3) {
        return;
      }
      await team.promote(developer, { stage: 'staging', freight });
      if (isNewest && index % 5 === 0) {
        return;
      }
      await team.at(release > 0 && (index + release) % 2 ? day - 1 : day, 14);
      const manager = release % 2 ? 'rita' : 'rolf';
      await team.promote(manager, { stage: 'prod', freight });
      if (ROLLBACKS[name]?.release === release) {
        await clock.until(inMinutes(30 + index * 4));
        const { reason } = ROLLBACKS[name];
        await team.promote('sam', { stage: 'prod', freight: previous, reason });
      }
      previous = freight;
    }
  };
}
