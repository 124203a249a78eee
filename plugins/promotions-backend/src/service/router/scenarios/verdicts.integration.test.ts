import { describeSqlite } from '@promotions/testkit/databases';
import { TestServer } from '@promotions/testkit/net';
import { situations } from '../__testUtils__/situations';
import { inSituation } from '../__testUtils__/situationWorld';

const ULID = /\b[0-7][0-9A-HJKMNP-TV-Z]{25}\b/g;

/**
 * Expected results of promoting directly, through an action, and as a request.
 */
const OUTCOMES = {
  Eligible: { promoted: 201, agent: 201, kept: 200, phase: 'Running' },
  Waiting: { promoted: 409, agent: 409, kept: 201, phase: 'Pending' },
  Blocked: { promoted: 409, agent: 409, kept: 409, phase: undefined },
};

/**
 * Replaces generated IDs, so that decisions of different pipelines can be
 * compared.
 */
function normalize(decision: unknown) {
  return JSON.parse(
    JSON.stringify(decision ?? null).replace(ULID, 'id'),
  ) as any;
}

/** Removes what the actions add to a decision. */
function withoutExplanation(decision: object) {
  const added = {
    version: undefined,
    explanation: undefined,
    findings: undefined,
  };
  return normalize({ ...decision, ...added, permissions: undefined });
}

describeSqlite('the board, the API, policies and agents', databases => {
  const open = { now: true };
  let server: TestServer;
  beforeAll(async () => {
    server = await TestServer.start(() => ({
      headers: {
        'content-type': 'application/json',
        // A fixed date, because it is stored with the check result.
        date: 'Tue, 01 Dec 2026 12:00:00 GMT',
      },
      body: JSON.stringify({ open: open.now }),
    }));
  });
  afterAll(() => server.stop());

  it('are tested with enough scenarios', () => {
    expect(situations.length).toBeGreaterThan(30);
    expect(new Set(situations.map(({ verdict }) => verdict)).size).toBe(3);
  });

  it.each(situations.map(situation => [situation.name, situation] as const))(
    'reach the same verdict when %s',
    async (_name, situation) => {
      const { api, id, freight, act } = await inSituation(
        await databases.create(),
        situation,
        { automatic: false, server, open },
      );
      const read = async (of: typeof api, path: string) =>
        (await of.call('get', path)).body;
      const post = (body: object) =>
        api.call('post', `/pipelines/${id}/promotions`).send(body);
      const request = { stage: 'prod', freight };
      const prodOf = (board: any) =>
        board.stages.find((stage: any) => stage.name === 'prod');
      const decisions = `decisions?stage=prod&freight=${freight}`;

      const page = prodOf(await read(api, `/pipelines/${id}/board`));
      const asked = await read(api, `/pipelines/${id}/${decisions}`);
      const dry = await post({ ...request, dryRun: true });
      const explained = await act('explain-decision', {});
      const agentDry = await act('promote', { dryRun: true });
      const promoted = await post(request);
      const agent = await act('promote', {}).catch(refused => refused);
      const kept = await post({ ...request, request: true });

      const expected = normalize(asked.items[0]);
      expect(expected).toMatchObject({
        ...request,
        verdict: situation.verdict,
      });
      // Only previews carry the digest that an approval refers to.
      const recorded = { ...expected, plan: undefined };
      expect({
        suggested: normalize(page.suggestion),
        asked: normalize(asked.items),
        dry: normalize(dry.body.decision),
        explained: explained.items.map(withoutExplanation),
        agentDry: withoutExplanation(agentDry.decision),
        promoted: normalize(promoted.body.decision),
        agent: withoutExplanation(agent.decision),
        kept: normalize(kept.body.decision),
      }).toEqual({
        suggested: situation.rejected ? null : expected,
        asked: [expected],
        dry: expected,
        explained: [expected],
        agentDry: expected,
        promoted: recorded,
        agent: recorded,
        kept: recorded,
      });
      expect(explained.items[0].findings[0].summary).toBe(
        page.findings[0].summary,
      );
      expect({
        promoted: promoted.status,
        agent: agent.name === 'PromotionRefusedError' ? 409 : 201,
        kept: kept.status,
        phase: kept.body.promotion?.phase,
      }).toEqual(OUTCOMES[situation.verdict]);

      // The same scenario with automatic promotion.
      const other = await inSituation(await databases.create(), situation, {
        automatic: true,
        server,
        open,
      });
      const there = `/pipelines/${other.id}`;
      const [decided] = (await read(other.api, `${there}/${decisions}`)).items;
      const { autoPromotion } = prodOf(await read(other.api, `${there}/board`));
      const { items } = await other.api.store.listPromotions({
        pipelineId: other.id,
        stage: 'prod',
        limit: 10,
      });
      const promotes = situation.verdict === 'Eligible' && !situation.skipped;
      expect(
        items.map(each => [each.phase, each.requestedBy, each.freight]),
      ).toEqual(promotes ? [['Running', 'policy:ours', [freight]]] : []);
      expect(autoPromotion.reason).toBe(
        promotes ? 'inFlight' : (situation.skipped ?? 'none'),
      );
      expect(normalize(items[0]?.decision ?? decided)).toEqual(
        promotes ? recorded : expected,
      );
    },
  );
});
