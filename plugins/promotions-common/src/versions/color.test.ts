import { minutesAgo, someFreight } from '@promotions/testkit/snapshots';
import { FreightWithStatus } from '../model';
import { freightColor, nextFreightColor } from './color';

/** Creates freight one after another, and returns the colors in that order. */
function colorsOf(count: number, runningIds: string[] = []): number[] {
  const current = runningIds.map(id => ({
    stage: `stage-${id}`,
    origin: 'app',
    freight: id,
    since: minutesAgo(0),
  }));
  const freight: FreightWithStatus[] = [];
  for (let n = 0; n < count; n++) {
    freight.push({
      ...someFreight(`f${n}`),
      createdAt: minutesAgo(count - n),
      colorIndex: nextFreightColor({ freight, current }),
    });
  }
  return freight.map(freightColor);
}

describe('the color of freight', () => {
  it('repeats only after the whole palette was used', () => {
    expect(colorsOf(10)).toEqual([0, 1, 2, 3, 4, 5, 6, 7, 0, 1]);
  });

  it('differs from that of old freight that still runs in a stage', () => {
    const [running, ...later] = colorsOf(30, ['f0']);
    expect(later).not.toContain(running);
  });

  it('differs from the previous one even if stages show every color', () => {
    const running = [0, 1, 2, 3, 4, 5, 6, 7].map(n => `f${n}`);
    const colors = colorsOf(20, running);
    expect(colors.filter((color, n) => color === colors[n - 1])).toEqual([]);
  });

  it('is avoided for freight that was stored without one, too', () => {
    const old = { ...someFreight('old'), id: '0' };
    expect(freightColor(old)).toBe(0);
    expect(nextFreightColor({ freight: [old], current: [] })).toBe(1);
  });
});
