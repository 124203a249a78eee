import { getStatusAction } from '@promotions/backstage-plugin-promotions-backend/internal';
import { Board, Finding } from '@promotions/backstage-plugin-promotions-common';
import { needsAttention } from '@promotions/backstage-plugin-promotions-common/internal';
import { createServer } from 'node:http';
import { AddressInfo } from 'node:net';
import { runCli } from '../../../packages/cli/src/__testUtils__/runCli';
import { STAGE } from './Backend';

/** The real command line and agent action, on a server that returns one board. */
export class Surfaces {
  #board?: Board;
  readonly #server = createServer((_, response) => {
    response.setHeader('content-type', 'application/json');
    response.end(JSON.stringify(this.#board));
  });

  start() {
    return new Promise<void>(done => this.#server.listen(0, '127.0.0.1', done));
  }

  stop() {
    this.#server.closeAllConnections();
    this.#server.close();
  }

  /** Returns the surfaces that do not lead with the finding and its action. */
  async differences(board: Board, first: Finding): Promise<string[]> {
    this.#board = board;
    const action = needsAttention(first) ? first.actions[0]?.text : undefined;
    const status = await this.#cli('status');
    const why = await this.#cli('why', STAGE);
    const [agent] = (
      await getStatusAction.run({ pipeline: board.pipeline.id }, {
        call: async () => ({ body: board }),
      } as never)
    ).stages;
    const row = status.split('\n').find(line => line.startsWith(STAGE))!;
    const leads = (text: string) =>
      text.includes(first.summary) && text.includes(action ?? '');
    // A version that is ready or released is the answer while nothing is wrong.
    const isRight = {
      status: row.includes(first.label) && (!action || leads(row)),
      why: !action || (leads(why) && leads(firstAdvice(why, first))),
      'get-status': agent.summary === first.summary && agent.action === action,
    };
    const said = { status: row, why, 'get-status': agent.summary };
    return (Object.keys(isRight) as Array<keyof typeof isRight>)
      .filter(name => !isRight[name])
      .map(name => `${name} does not lead with ${first.kind}\n${said[name]}`);
  }

  async #cli(command: string, ...args: string[]) {
    const { port } = this.#server.address() as AddressInfo;
    const env = { PROMOTIONS_URL: `http://127.0.0.1:${port}` };
    return (await runCli([command, 'app', ...args], { env })).stdout;
  }
}

/** The first line of `why`, with its last line if that has the only action. */
function firstAdvice(why: string, { actions }: Finding): string {
  const [first, ...rest] = why.trim().split('\n');
  const next = rest.find(line => line.startsWith('  Next: '));
  return first.includes(actions[0].text) ? first : `${first} ${next}`;
}
