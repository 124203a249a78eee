import { until } from '@promotions/testkit/engine';
import { TestServer } from '@promotions/testkit/net';
import { parse } from 'yaml';
import { useCompany } from '../guards/lib/Company';
import { FIRST_VERSION, overlayPath } from '../guards/lib/teams';
import { Orders } from './lib/Orders';
import { readPage } from './lib/pages';

/* Adds the guide's configuration to the recipe, with a local ticket service. */

const TOKEN = 'a-read-only-token';
const GATE = 'change/ticket';
const NOT_MET = /^The check's response does not meet `[^`]+`\.$/;
const HOUR_MS = 60 * 60_000;

const [response, config] = readPage('docs/guides/change-tickets.md').blocks;
const [example] = JSON.parse(response.text).changes;

/** The state of each ticket of `orders`, by version. */
const tickets = new Map<string, string>();
let outage: 'error' | 'silence' | undefined;
let service: TestServer;
let orders: Orders;

beforeAll(async () => {
  service = await TestServer.start(({ path, headers }) => {
    if (outage) {
      return outage === 'error' ? { status: 503 } : undefined;
    }
    if (headers.authorization !== `Bearer ${TOKEN}`) {
      return { status: 401 };
    }
    const query = new URL(path, service.url).searchParams;
    const version = query.get('version')!;
    const state = query.get('component') === 'orders' && tickets.get(version);
    const changes = state ? [{ ...example, version, state }] : [];
    return { body: JSON.stringify({ changes }) };
  });
});

const company = useCompany({
  setUp: 'recipe',
  automatic: true,
  configure(promotions) {
    const { secrets, grants, policies } = parse(
      config.text
        .replace('${TICKET_TOKEN}', TOKEN)
        .replace('https://tickets.example.com', service.url)
        .replace('tickets.example.com', service.host),
    ).promotions;
    grants[0].hosts[0].allowLoopback = true;
    Object.assign(policies[0].gates[0].check, { ttl: '1s', timeout: '1s' });
    promotions.secrets = secrets;
    promotions.grants.push({ ...grants[0], repositories: [] });
    promotions.policies.push(...policies);
  },
});

beforeAll(async () => {
  // Production commits directly, which saves a pull request for each release.
  await company.declare('orders', spec => delete spec.stages[2].promotion);
  orders = await Orders.find(company);
});

afterAll(() => service?.stop());

const readProduction = () =>
  company.github.repo.file(overlayPath('orders', 'prod'));

async function requestRelease(version: string) {
  await company.publish('orders', version);
  await orders.waitUntilVerified(version, 'staging');
  return orders.request(version);
}

/** Waits until the ticket requirement has the message. */
function waitForMessage(freight: string, message: RegExp) {
  return until(async () => {
    const { verdict, requirements } = await orders.getDecision(freight);
    const ticket = requirements.find(({ id }) => id === GATE)!;
    return message.test(ticket.message) && { verdict, ...ticket };
  });
}

/** Waits for a whole check that starts after this call. */
async function waitForNextCheck() {
  const count = service.recorded.length;
  await until(() => service.recorded.length > count + 1);
}

it('starts a request once its ticket is approved', async () => {
  const promotion = await requestRelease('1.5.0');
  expect((await orders.getDecision('1.5.0')).requirements).toContainEqual(
    expect.objectContaining({ id: GATE, status: 'NotEvaluated' }),
  );
  expect(service.recorded).toEqual([]);

  await orders.approve('1.5.0');
  const missing = await waitForMessage('1.5.0', NOT_MET);
  expect(missing.verdict).toBe('Blocked');

  tickets.set('1.5.0', 'draft');
  await waitForNextCheck();
  const unapproved = await waitForMessage('1.5.0', NOT_MET);
  expect(unapproved.verdict).toBe('Blocked');
  expect(await readProduction()).toContain(FIRST_VERSION);

  tickets.set('1.5.0', 'approved');
  expect(await orders.waitForEnd(promotion)).toBe('Succeeded');
  expect(await readProduction()).toContain('1.5.0');
});

it('blocks a version while the service returns an error', async () => {
  outage = 'error';
  tickets.set('1.6.0', 'approved');
  const promotion = await requestRelease('1.6.0');
  await orders.approve('1.6.0');
  const { verdict } = await waitForMessage('1.6.0', /does not meet .* 503/);
  expect(verdict).toBe('Blocked');

  outage = undefined;
  expect(await orders.waitForEnd(promotion)).toBe('Succeeded');
  await orders.waitUntilVerified('1.6.0', 'prod');
});

it('rolls back with the implemented ticket of the earlier version', async () => {
  tickets.set('1.5.0', 'implemented');

  expect(await orders.waitForEnd(await orders.request('1.5.0'))).toBe(
    'Succeeded',
  );
  expect(await readProduction()).toContain('1.5.0');
});

it('accepts the same ticket for another version with the tag', async () => {
  const { artifacts } = await orders.owner.getFreight(orders.id, '1.5.0');
  const { id } = await orders.owner.createFreight(orders.id, {
    artifacts: [
      ...artifacts,
      { kind: 'generic', name: 'config', version: '2' },
    ],
  });
  await company.backend
    .as('rita')
    .clearFreight(orders.id, { stage: 'prod', freight: id });
  const promotion = await orders.request(id);
  await orders.approve(id);

  expect(await orders.waitForEnd(promotion)).toBe('Succeeded');
});

it('needs an override for a rollback without a ticket or a response', async () => {
  const freight = FIRST_VERSION;
  const rollback = await orders.request(freight);
  await orders.approve(freight);
  expect((await waitForMessage(freight, NOT_MET)).verdict).toBe('Blocked');

  outage = 'silence';
  const waiting = await waitForMessage(freight, /^Waiting .* Timed out/);
  expect(waiting.verdict).toBe('Waiting');
  expect(Date.parse(waiting.until!) - Date.parse(waiting.since!)).toBe(HOUR_MS);

  const overrideAs = (user: string) =>
    company.backend.as(user).overrideGates(orders.id, {
      stage: 'prod',
      freight,
      gates: [GATE],
      reason: 'Checkout is down.',
      expiresAt: new Date(Date.now() + HOUR_MS).toISOString(),
    });
  await expect(overrideAs('olga')).rejects.toThrow(/403/);
  await overrideAs('adam');
  expect(await orders.waitForEnd(rollback)).toBe('Succeeded');
  expect(await readProduction()).toContain(FIRST_VERSION);
});

it('cannot request a version that was approved before its ticket', async () => {
  outage = undefined;
  await company.publish('orders', '1.7.0');
  await orders.waitUntilVerified('1.7.0', 'staging');
  await orders.approve('1.7.0');
  await waitForMessage('1.7.0', NOT_MET);

  await expect(orders.request('1.7.0')).rejects.toThrow(/does not meet/);
});
