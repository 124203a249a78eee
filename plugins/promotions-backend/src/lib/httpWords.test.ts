import { answeredTo } from './httpWords';

describe('describeResponse', () => {
  const told = (field: string) =>
    answeredTo(`response.body.${field} == 1`, {
      status: 200,
      headers: {},
      body: JSON.stringify({ [field]: 4711 }),
    });

  it.each(['pin', 'card_pin', 'otp', 'pwd', 'passphrase'])(
    'hides the value of %s',
    field => expect(told(field)).toBe('responded with 200 (OK)'),
  );

  it.each(['ping', 'passed'])('shows the value of %s', field =>
    expect(told(field)).toBe(`responded that "${field}" is 4711`),
  );
});
