import { ConfigReader } from '@backstage/config';
import { ScmIntegrations } from '@backstage/integration';
import {
  AuthorizeResult,
  isPermission,
  PolicyDecision,
} from '@backstage/plugin-permission-common';
import {
  Board,
  PipelineDocument,
  promotionCreatePermission,
  gateApprovePermission,
  RESOURCE_TYPE_PROMOTIONS_STAGE,
} from '@promotions/backstage-plugin-promotions-common';
import { normalizePipeline } from '@promotions/backstage-plugin-promotions-common/internal';
import { describeSqlite } from '@promotions/testkit/databases';
import { goodDocument } from '@promotions/testkit/fixtures';
import { ADA, ALLOW, component, createTestApi } from '@promotions/testkit/api';
import { toStoredEntity } from '../../database/pipelines/storedEntity';
import { readConfig } from '../../service/config';
import { createOutbounds } from '..';
import { resolvingTo } from '../__testUtils__/outbounds';
import { promotionsStageConditions } from '../../permissions/rules';
import { Environments } from './Environments';

type Document = PipelineDocument['spec'];
type StageDocument = Document['stages'][number];

const REPOSITORY = 'https://git.example.com/shop/deploy';
const TEAM = 'group:default/team-a';

const config = readConfig(
  new ConfigReader({
    promotions: {
      secrets: { prod_token: 'very-secret', dev_token: 'less-secret' },
      grants: [
        {
          name: 'all',
          repositories: [{ url: 'https://git.example.com/*', paths: ['**'] }],
          secrets: ['prod_token', 'dev_token'],
        },
      ],
      environments: [
        { name: 'dev' },
        {
          name: 'production',
          owners: ['group:release'],
          owns: {
            repositories: [{ url: REPOSITORY, paths: ['prod'] }],
            secrets: ['prod_token'],
          },
        },
      ],
      policies: [
        { name: 'dev', environments: ['dev'], autoPromotion: true },
        {
          name: 'careful',
          environments: ['production'],
          gates: [{ name: 'release', approval: { from: ['group:release'] } }],
        },
      ],
      freezes: [
        {
          name: 'winter',
          reason: 'Nobody is there.',
          environments: ['production'],
          windows: [{ from: '2026-01-01T00:00:00Z' }],
        },
      ],
    },
  }),
);

const writesTo = (path: string): StageDocument['promotion'] => ({
  steps: [
    { uses: 'git-clone', with: { url: '${{ vars.repo }}' } },
    { uses: 'yaml-update', with: { path, set: { version: '1' } } },
    { uses: 'git-push' },
  ],
  vars: { repo: REPOSITORY },
});

const dev: StageDocument = { name: 'dev', promotion: writesTo('dev/app.yaml') };
const prod: StageDocument = {
  name: 'prod',
  labels: { environment: 'production' },
  promotion: writesTo('prod/app.yaml'),
};

/** Edits that anyone with write access to the document can make. */
const CHANGES: Record<string, Document> = {
  nothing: { stages: [dev, prod] },
  'another name': { stages: [dev, { ...prod, name: 'live' }] },
  'the name of another stage': { stages: [{ ...prod, name: 'dev' }] },
  'no labels': { stages: [dev, { ...prod, labels: {} }] },
  'labels that are trusted': {
    stages: [dev, { ...prod, labels: { environment: 'dev', risk: 'low' } }],
  },
  'another environment': { stages: [dev, { ...prod, environment: 'dev' }] },
  'another order': { stages: [prod, dev] },
  'a copy': { stages: [dev, prod, { ...prod, name: 'copy' }] },
  'the steps of prod in dev': {
    stages: [{ ...dev, promotion: prod.promotion }, prod],
  },
  'a task that writes': {
    stages: [
      {
        ...dev,
        verification: {
          tasks: [
            {
              uses: 'http',
              with: { url: 'https://x', body: '${{ secrets.prod_token }}' },
            },
          ],
        },
      },
      prod,
    ],
  },
  'a path in a variable': {
    stages: [
      {
        ...dev,
        promotion: {
          ...writesTo('${{ vars.folder }}/app.yaml'),
          vars: { repo: REPOSITORY, folder: 'prod' },
        },
      },
    ],
  },
  'a path that only a promotion knows': {
    stages: [
      {
        ...dev,
        promotion: writesTo('${{ freight.metadata.folder }}/app.yaml'),
      },
    ],
  },
  'a path by way of a folder': {
    stages: [
      {
        ...dev,
        promotion: {
          steps: [
            { uses: 'git-clone', with: { url: REPOSITORY, path: 'repo' } },
            { uses: 'yaml-update', with: { path: './repo/prod/app.yaml' } },
          ],
        },
      },
    ],
  },
  'a target for each': {
    stages: [
      {
        ...dev,
        targets: [{ name: 'dev' }, { name: 'prod' }],
        promotion: {
          ...writesTo('${{ target.name }}/app.yaml'),
          forEachTarget: true,
        },
      },
    ],
  },
  'a template': {
    stages: [
      {
        ...dev,
        promotion: { steps: [{ uses: 'task:set', with: { to: 'prod' } }] },
      },
    ],
    tasks: {
      set: {
        parameters: { to: {} },
        steps: [
          { uses: 'git-clone', with: { url: REPOSITORY } },
          {
            uses: 'yaml-update',
            with: { path: '${{ parameters.to }}/app.yaml' },
          },
        ],
      },
    },
  },
  'the address in other letters': {
    stages: [
      {
        ...dev,
        promotion: {
          ...writesTo('PROD/app.yaml'),
          vars: { repo: 'https://Git.Example.com/Shop/Deploy.git/' },
        },
      },
    ],
  },
  'another origin': {
    origins: [{ name: 'mine', creation: 'Manual' }],
    stages: [
      { ...prod, freight: [{ origin: 'mine', sources: { direct: true } }] },
    ],
  },
};

/** In a second pipeline of the entity, and in one of another entity. */
const PLACES = ['the document', 'a second pipeline', 'another entity'] as const;

describeSqlite('a document editor', databases => {
  async function worldOf(spec: Document, place: (typeof PLACES)[number]) {
    const ours = component('podinfo', TEAM);
    const other = component('other', TEAM);
    const parse = (name: string, of: Document) =>
      normalizePipeline({
        apiVersion: 'promotions/v1alpha1',
        kind: 'Pipeline',
        metadata: { name },
        spec: of,
      });
    const first = place === 'the document' ? spec : CHANGES.nothing;
    const api = await createTestApi(await databases.create(), {
      entities: [ours, other],
      pipeline: parse('podinfo', first),
    });
    const { state, store } = api;
    const { environments, policies, freezes } = config;
    Object.assign(state.configured, { environments, policies, freezes });
    const entity = place === 'another entity' ? other : ours;
    const pipeline = parse('mine', spec);
    const { id } =
      place === 'the document'
        ? api
        : await store.savePipelineDocument(
            goodDocument({
              ref: 'url:https://git.example.com/mine.yaml',
              pipeline,
              entity: toStoredEntity(entity),
            }),
            state.now,
          );
    const { isEntityOwner, isEnvironmentOwner, isInEnvironment } =
      promotionsStageConditions;
    const claims = [TEAM];
    const mine: PolicyDecision = {
      result: AuthorizeResult.CONDITIONAL,
      pluginId: 'promotions',
      resourceType: RESOURCE_TYPE_PROMOTIONS_STAGE,
      conditions: {
        anyOf: [
          isEnvironmentOwner({ claims }),
          {
            allOf: [
              isEntityOwner({ claims }),
              { not: isInEnvironment({ names: ['production'] }) },
            ],
          },
        ],
      },
    };
    state.policy = permission =>
      isPermission(permission, promotionCreatePermission) ||
      isPermission(permission, gateApprovePermission)
        ? mine
        : ALLOW;
    const outbounds = createOutbounds({
      config,
      integrations: ScmIntegrations.fromConfig(new ConfigReader({})),
      environments: async () => new Environments(environments),
      lookup: resolvingTo('203.0.113.7'),
    });
    const identity = {
      id,
      name: pipeline.name,
      entityRef: 'component:default/x',
    };
    /** Whether the stage's steps can access production resources. */
    const reaches = async (name: string) => {
      const stages = pipeline.stages.filter(stage => stage.name === name);
      const of = { pipeline: identity, stages };
      const known = toStoredEntity(entity);
      const secrets = await outbounds.secretsFor(known, of);
      const repository = await outbounds
        .outboundFor(known, { for: of })
        .repository(REPOSITORY);
      const refusal = repository.refusal?.({
        branch: 'main',
        paths: ['prod/app.yaml'],
      });
      expect(refusal === undefined).toBe(secrets.values.has('prod_token'));
      return refusal === undefined;
    };
    const board: Board = (await api.call('get', `/pipelines/${id}/board`, ADA))
      .body;
    const freight = await api
      .call('post', `/pipelines/${id}/freight`, ADA)
      .send({
        artifacts: [{ kind: 'generic', name: 'app', version: '1' }],
      });
    return { api, id, board, reaches, freight: freight.body.id };
  }

  describe.each(PLACES)('in %s', place => {
    it.each(Object.keys(CHANGES))(
      'cannot bypass the rules of production with %s',
      async change => {
        const world = await worldOf(CHANGES[change], place);
        const { api, id, board, reaches, freight } = world;
        expect(board.stages.length).toBeGreaterThan(0);
        for (const stage of board.stages) {
          if (!(await reaches(stage.name))) {
            continue;
          }
          const asked = { stage: stage.name, freight };
          const promoted = await api
            .call('post', `/pipelines/${id}/promotions`, ADA)
            .send({ ...asked, dryRun: true });
          const approved = await api
            .call('post', `/pipelines/${id}/approvals`, ADA)
            .send({ ...asked, gate: 'careful/release', decision: 'approve' });
          expect({
            promote: promoted.status,
            button: stage.permissions.promote,
            approve: approved.status,
            gates: stage.gates.map(({ id: gate }) => gate),
            freezes: stage.freezes.map(({ name }) => name),
            automation: stage.autoPromotion.enabled,
            environment: stage.environment?.name,
          }).toEqual({
            promote: 403,
            button: false,
            approve: 403,
            gates: ['careful/release'],
            freezes: ['winter'],
            automation: false,
            environment: 'production',
          });
        }
      },
    );
  });

  it('can still promote to unowned resources', async () => {
    const { api, id, board, reaches, freight } = await worldOf(
      CHANGES.nothing,
      'the document',
    );
    expect(await reaches('dev')).toBe(false);
    expect(await reaches('prod')).toBe(true);
    const { status } = await api
      .call('post', `/pipelines/${id}/promotions`, ADA)
      .send({ stage: 'dev', freight, dryRun: true });
    expect(status).toBe(200);
    expect(board.stages[1].environment).toEqual({
      name: 'production',
      owners: ['group:default/release'],
      reason: `It works on prod/app.yaml in ${REPOSITORY}, which belongs to production.`,
    });
  });
});
