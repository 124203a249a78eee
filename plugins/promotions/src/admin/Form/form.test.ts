import { ResponseError } from '@backstage/errors';
import { fieldErrorsOf } from '../../model/fieldErrors';
import { assignErrors } from './assignErrors';
import { pairsToSettings, settingsToPairs } from './pairs';
import { toCron, toWeekly } from '../RuleForm/weeklySchedule';

describe('field errors', () => {
  it("are read from the backend's response", async () => {
    const errors = [{ path: 'name', message: 'must not be blank' }];
    const body = {
      error: { name: 'InputError', message: 'body.name: …', errors },
      response: { statusCode: 400 },
    };
    const error = await ResponseError.fromResponse(
      new Response(JSON.stringify(body), {
        status: 400,
        headers: { 'content-type': 'application/json' },
      }),
    );
    expect(fieldErrorsOf(error)).toEqual([
      { path: 'name', message: 'Must not be blank.' },
    ]);
  });

  it('are assigned to the innermost field that contains them', () => {
    const errors = ['gates[1].wait', 'gates[10]', 'names'].map(path => ({
      path,
      message: path,
    }));
    expect(assignErrors(errors, ['gates', 'gates[1]', 'name'])).toEqual({
      assigned: [
        { path: 'gates[1]', message: 'gates[1].wait' },
        { path: 'gates', message: 'gates[10]' },
      ],
      unassigned: [errors[2]],
    });
  });
});

describe('settings as pairs', () => {
  it('retain their structure and types', () => {
    const settings = {
      url: 'https://example.com',
      headers: { Accept: 'text/plain', 'x.id': '1' },
      body: 'two\nlines ',
      codes: [200],
      retries: 3,
      query: {},
    };
    const pairs = settingsToPairs(settings);
    expect(pairs).toContainEqual({
      key: 'headers.Accept',
      value: 'text/plain',
    });
    expect(pairsToSettings(pairs)).toEqual(settings);
  });
});

describe('weekly schedules', () => {
  it.each([
    ['5 9 * * 1-3,0', { days: [0, 1, 2, 3], time: '09:05' }],
    ['0 0 * * *', { days: [0, 1, 2, 3, 4, 5, 6], time: '00:00' }],
    ['0 9 1 * *', undefined],
    ['0 9 * * 5-1', undefined],
    ['*/5 9 * * 1', undefined],
  ])('reads %s', (cron, weekly) => {
    expect(toWeekly(cron)).toEqual(weekly);
  });

  it('has no cron expression without a day', () => {
    expect(toCron({ days: [], time: '09:00' })).toBe('');
  });
});
