import { TerminalError } from '@promotions/backstage-plugin-promotions-node';
import { sendToAll } from './sendToAll';

it("does not let one audience's refusal end the retries of another", async () => {
  const audiences = [new TerminalError('Refused'), new Error('Down')].map(
    error => ({
      id: error.message,
      kinds: [],
      send: () => Promise.reject(error),
    }),
  );

  await expect(
    sendToAll(audiences, new Set(), it => it.send({} as never)),
  ).rejects.toThrow('Down');
});
