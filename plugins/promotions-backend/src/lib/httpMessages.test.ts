import { describeResponse } from './httpMessages';

describe('describeResponse', () => {
  const describeField = (field: string) =>
    describeResponse(`response.body.${field} == 1`, {
      status: 200,
      headers: {},
      body: JSON.stringify({ [field]: 4711 }),
    });

  it.each(['pin', 'card_pin', 'otp', 'pwd', 'passphrase'])(
    'hides the value of %s',
    field => expect(describeField(field)).toBe('responded with 200 (OK)'),
  );

  it.each(['ping', 'passed'])('shows the value of %s', field =>
    expect(describeField(field)).toBe(`responded that "${field}" is 4711`),
  );
});
