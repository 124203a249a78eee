import { describePostgres } from '@promotions/testkit/databases';
import { outcomeOf, publishedApis } from '../__testUtils__/publishedApis';
import {
  addressOf,
  contents,
  validRequest,
} from '../__testUtils__/validRequests';

function decoded(value: string): string {
  try {
    return decodeURIComponent(value);
  } catch {
    return value;
  }
}

/** Some hostile values are valid condition types. */
function isType(parameter: string, value: string): boolean {
  return (
    parameter === 'type' && /^(?!constructor)[A-Za-z]\w{0,62}$/.test(value)
  );
}

// SQLite accepts every value that PostgreSQL does.
describePostgres('published operations', databases => {
  const { setUp, shared } = publishedApis(databases);

  const hostile: Array<[string, string]> = [
    ['nothing', ''],
    ['a null character', '%00'],
    ['an embedded null character', 'a%00b'],
    ['SQL', "' OR 1=1; DROP TABLE freight; --"],
    ['a prototype', '__proto__'],
    ['a constructor', 'constructor'],
    ['a path traversal', '..%2f..%2fetc%2fpasswd'],
    ['a lone percent sign', '%'],
    ['invalid UTF-8', '%ff%fe'],
    ['a lone surrogate', '%ed%a0%80'],
    ['a number', '-1'],
    ['a huge number', '99999999999999999999'],
    ['the text NaN', 'NaN'],
    ['a long string', 'a'.repeat(4000)],
    ['emoji', '%F0%9F%9A%80'],
    ['right-to-left text', '%E2%80%AE%D7%90'],
    ['wildcards', '%25_%25'],
    ['a template', '${{ secrets.x }}'],
  ];

  // Only query parameters are decoded as cursors.
  const cursors: Array<[string, string]> = [
    [
      'a cursor of null characters',
      Buffer.from('["\\u0000","\\u0000"]').toString('base64url'),
    ],
    [
      'a cursor of a null character',
      Buffer.from('["\\u0000"]').toString('base64url'),
    ],
    [
      'a cursor of a number and a null character',
      Buffer.from('[1,"\\u0000"]').toString('base64url'),
    ],
    [
      'a cursor of numbers and text',
      Buffer.from('[1,"a"]').toString('base64url'),
    ],
    [
      'a cursor with an infinite number',
      Buffer.from('[1e999,"a"]').toString('base64url'),
    ],
  ];

  it.each([...hostile, ...cursors])(
    'handle %s in any parameter without a server error or a write',
    async (_, value) => {
      const { api, given, described } = await shared();
      const before = await contents(api);
      const encoded = /%[0-9a-f]{0,2}/i.test(value)
        ? value
        : encodeURIComponent(value);

      const outcomes: string[] = [];
      for (const { path, method, operationId, parameters } of described) {
        const { params, query, body } = validRequest(operationId, given);
        for (const { name, in: place } of parameters.filter(
          parameter => parameter.in !== 'header',
        )) {
          if (operationId === 'reportCondition' && isType(name, value)) {
            continue;
          }
          const address =
            place === 'path'
              ? addressOf(path, { ...params, [name]: encoded }) + query
              : `${addressOf(path, params)}?${name}=${encoded}`;
          const { status } = await api.call(method, address).send(body);
          outcomes.push(
            `${method} ${outcomeOf(status)}: ${operationId} ${name}`,
          );
        }
      }

      // Every write must be refused. Some reads may succeed.
      expect(
        outcomes.filter(outcome => !/^get answered| refused/.test(outcome)),
      ).toEqual([]);
      expect(await contents(api)).toEqual(before);
    },
  );

  it.each<[string, unknown]>([
    ...hostile.map(([what, value]): [string, unknown] => [
      what,
      decoded(value),
    ]),
    ['a null value', null],
    ['a number', 1e308],
    ['an object', { a: { b: [] } }],
    ['a list', [[[[]]]]],
    ['a boolean', true],
    ['a lone surrogate', '\ud800'],
  ])('handle %s in any body field without a server error', async (_, value) => {
    const { api, given, described } = await setUp();
    const outcomes: string[] = [];

    for (const { path, method, operationId } of described) {
      const { params, query, body = {} } = validRequest(operationId, given);
      for (const field of Object.keys(body)) {
        const { status } = await api
          .call(method, addressOf(path, params) + query)
          .send({ ...body, [field]: value });
        outcomes.push(`${outcomeOf(status)}: ${operationId} ${field}`);
      }
    }

    expect(outcomes.filter(outcome => /^broken/.test(outcome))).toEqual([]);
  });
});
