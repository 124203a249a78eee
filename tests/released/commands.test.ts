import { CommandResult, runCommands } from './lib/commandLine';
import { findLostData } from './lib/lostData';
import { readReleased } from './lib/stored';

it('the commands of 1.5.0 return the same exit codes and JSON', async () => {
  const then: CommandResult[] = JSON.parse(
    readReleased('1.5.0', 'commands.json'),
  );

  const now = await runCommands(then);

  expect(then.length).toBeGreaterThan(0);
  expect(
    then.flatMap((result, index) =>
      findLostData(result, now[index]).map(lost => `${result.line}: ${lost}`),
    ),
  ).toEqual([]);
});
