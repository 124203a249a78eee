import { answeredTo } from './httpWords';

describe('what is told of an answer', () => {
  const told = (field: string) =>
    answeredTo(`response.body.${field} == 1`, {
      status: 200,
      headers: {},
      body: JSON.stringify({ [field]: 4711 }),
    });

  it.each(['pin', 'card_pin', 'otp', 'pwd', 'passphrase'])(
    'leaves out the value of %s',
    field => expect(told(field)).toBe('answered 200 (OK)'),
  );

  it.each(['ping', 'passed'])('has the value of %s', field =>
    expect(told(field)).toBe(`answered that "${field}" is 4711`),
  );
});
