import { WinstonLogger } from '@backstage/backend-defaults/rootLogger';
import {
  coreServices,
  createBackendModule,
  LoggerService,
} from '@backstage/backend-plugin-api';
import { Writable } from 'node:stream';
import { transports } from 'winston';
import { HappyBackend, startHappyBackend } from './startHappyBackend';
import { parseLog } from './watchApp';

const toDocument = (spec: object) =>
  JSON.stringify({
    apiVersion: 'promotions/v1alpha1',
    kind: 'Pipeline',
    metadata: { name: 'shop' },
    spec,
  });
const STAGES = [
  { name: 'dev', promotion: { steps: [{ uses: 'compose-output' }] } },
];

describe('a happy path', () => {
  let backend: HappyBackend;
  let logger: LoggerService;
  const documents = { shop: '' };

  async function start() {
    documents.shop = toDocument({ stages: STAGES });
    const module = createBackendModule({
      pluginId: 'promotions',
      moduleId: 'logger',
      register: env =>
        env.registerInit({
          deps: { service: coreServices.logger },
          init: async ({ service }) => void (logger = service),
        }),
    });
    backend = await startHappyBackend({ documents, features: [module] });
  }
  beforeEach(start);

  it('fails for a finding that needs a person, for its alarm, and for the log', async () => {
    await backend.happyPath.check();
    for (const version of ['31.0.0', '3.1.0']) {
      await backend.client.createFreight('shop', {
        artifacts: [{ kind: 'generic', name: 'shop', version }],
      });
    }
    logger.error('Lost it', new Error('Why'));
    logger.warn('Slow');

    const { message } = await backend.happyPath.check(/Slow/).catch(it => it);

    expect(message.split('\n')).toEqual([
      'Unexpected on a happy path:',
      expect.stringMatching(/^shop dev heldBack: 31.0.0 blocks/),
      expect.stringMatching(/^alarm stage-stalled: shop: 31.0.0 blocks/),
      'log promotions error: Lost it: Why',
    ]);
    backend.happyPath.leave();
    await backend.stop();
  });

  it('fails for a banner, at the latest when the backend stops', async () => {
    documents.shop = toDocument({ stagse: STAGES });
    await backend.client.refreshPipeline('shop');
    await expect(backend.stop()).rejects.toThrow(/^shop warning: .*stagse/m);
  });
});

it("finds the warnings and errors in Backstage's log", () => {
  let output = '';
  const stream = new Writable({
    write(chunk, _encoding, done) {
      output += chunk;
      done();
    },
  });
  const logger = WinstonLogger.create({
    format: WinstonLogger.colorFormat(),
    transports: [new transports.Stream({ stream })],
  }).child({ plugin: 'promotions' });
  logger.info('No error here');
  logger.error('Lost it');

  expect(parseLog(output)).toEqual([
    {
      plugin: 'promotions',
      level: 'error',
      message: expect.stringMatching(/^Lost it/),
    },
  ]);
});
