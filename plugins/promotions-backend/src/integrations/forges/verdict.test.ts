import { CommitStatus } from '@promotions/backstage-plugin-promotions-node';
import { verdictOf } from './verdict';

const statusesOf = (text: string) =>
  [...text.matchAll(/(\w+):(\w+)/g)].map(
    ([, name, state]) => ({ name, state }) as CommitStatus,
  );

describe('commit statuses', () => {
  it.each([
    ['a:passed b:skipped', {}, 'True', 'a passed.'],
    ['a:pending b:failed', {}, 'False', 'b failed.'],
    ['a:passed a:failed', {}, 'False', 'a failed.'],
    ['a:passed b:pending', {}, 'Unknown', 'b did not finish yet.'],
    ['', {}, 'Unknown', 'no check has run yet.'],
    ['a:skipped', {}, 'Unknown', 'no check has run yet.'],
    ['a:passed b:failed', { ignore: ['b'] }, 'True', 'a passed.'],
    ['a:passed b:failed', { required: ['a'] }, 'True', 'a passed.'],
    ['a:passed', { required: ['a', 'b'] }, 'Unknown', 'b did not start yet.'],
    ['a:skipped', { required: ['a'] }, 'False', 'a ended without passing.'],
    ['a:skipped a:passed', { required: ['a'] }, 'True', 'a passed.'],
  ])('"%s" with %j are %s: %s', (text, config, status, message) => {
    expect(verdictOf({ statuses: statusesOf(text) }, config)).toMatchObject({
      status,
      message,
    });
  });

  it('do not pass while relevant checks cannot be read', () => {
    const found = {
      statuses: statusesOf('a:passed'),
      incomplete: 'No access.',
    };
    expect(verdictOf(found, {}).reason).toBe('Incomplete');
    expect(verdictOf(found, { required: ['b'] }).reason).toBe('Incomplete');
    expect(verdictOf(found, { required: ['a'] }).status).toBe('True');
  });

  it('link only to HTTP URLs', () => {
    const statuses = ['data:text/html,a', 'https://ci.example.com/1'].map(
      url => ({ name: 'a', state: 'failed' as const, url }),
    );
    expect(verdictOf({ statuses }, {}).url).toBe('https://ci.example.com/1');
  });
});
