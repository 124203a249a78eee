import { describeSqlite } from '@promotions/testkit/databases';
import { requestExamples, runExample } from './lib/shell';

describeSqlite('shell examples with curl and openssl', databases => {
  it.each(requestExamples())('%s', async (_name, block) => {
    const stdout = await runExample(block, await databases.create(), 'real');

    expect(JSON.parse(stdout)).toEqual(expect.any(Object));
  });
});
