import { seenIn } from './seen';

const running = (ids: string[]) =>
  ids.map(freight => ({
    freight,
    stage: 'prod',
    origin: freight,
    since: '2026-09-01T12:00:00Z',
  }));

describe('a dialog that offers an app and its chart', () => {
  it.each([
    ['what it replaces', ['old'], ['old'], ['old']],
    ['what it promotes again', ['app'], ['app'], ['app']],
    ['not its app arrive', ['old'], ['app'], []],
    ['not its chart arrive', ['app'], ['app', 'chart'], ['app']],
  ])('has seen %s', (_, before, now, seen) => {
    const offer = {
      freight: 'app',
      with: ['chart'],
      ran: running(before),
      underWay: [],
    };
    expect(seenIn({ current: running(now) }, offer)).toEqual(seen);
  });

  it('has seen what else was on its way when it opened', () => {
    const offer = { freight: 'app', ran: [], underWay: ['fix', 'app'] };
    expect(seenIn({ current: [] }, offer)).toEqual(['fix']);
  });
});
