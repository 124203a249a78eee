import { Permission } from '@backstage/plugin-permission-common';
import {
  pipelineReadPermission,
  policyManagePermission,
  stageReadPermission,
} from '@promotions/backstage-plugin-promotions-common';
import {
  Operation,
  operations,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { ALLOW, createTestApi, DENY } from '@promotions/testkit/api';
import { describeSqlite } from '@promotions/testkit/databases';
import {
  anOverride,
  run,
  task,
  writeChanges,
} from '@promotions/testkit/fixtures';
import {
  addressOf,
  contents,
  validRequest,
} from './__testUtils__/validRequests';

const all = Object.values<Operation>(operations);
const withPermission = all.filter(({ permission }) => permission);
const inPipeline = all.filter(({ path }) =>
  /^\/(pipelines|promotions|runs|tasks)\/\{/.test(path),
);

describeSqlite('declared permissions', databases => {
  async function setUp() {
    const api = await createTestApi(await databases.create());
    const { id, store, state } = api;
    const { id: freight } = await api.freight('1.0.0');
    const created = await api
      .call('post', `/pipelines/${id}/promotions`)
      .send({ stage: 'dev', freight });
    const ended = run('R1', { freight });
    await writeChanges(
      store,
      id,
      (await store.getPipeline(id))!.revision,
      {
        runs: [ended],
        tasksCreated: [task('T1', ended, { state: 'Succeeded' })],
        overrides: [
          anOverride({
            id: 'o1',
            freight,
            expiresAt: '2026-12-02T12:00:00.000Z',
          }),
        ],
      },
      state.now,
    );
    const given = { id, freight, promotionId: created.body.promotion.id };
    return {
      contents: () => contents(api),
      /** Sends a valid request, as a user who has the matching permissions. */
      send(operation: Operation, has: (permission: Permission) => boolean) {
        const { params, query, body } = validRequest(operation.id, given);
        state.policy = permission => (has(permission) ? ALLOW : DENY);
        return api
          .call(operation.method, addressOf(operation.path, params) + query)
          .send(body);
      },
    };
  }

  let once: ReturnType<typeof setUp> | undefined;
  const shared = () => (once ??= setUp());
  const only =
    (...granted: Array<Permission | undefined>) =>
    ({ name }: Permission) =>
      granted.some(permission => permission?.name === name);
  const allBut =
    (...denied: Array<Permission | undefined>) =>
    (permission: Permission) =>
      !only(...denied)(permission);

  // fleet/trains/permissions.test.ts has the routes that check each member of a train.
  it.each(
    withPermission.filter(
      ({ check }) => check !== 'perItem' && check !== 'perMember',
    ),
  )(
    '$id is refused without its permission, and changes nothing',
    async operation => {
      const api = await shared();
      const before = await api.contents();

      const { status, body } = await api.send(
        operation,
        allBut(operation.permission),
      );

      expect(status).toBe(403);
      expect(body.error.message).toContain(operation.permission!.name);
      expect(await api.contents()).toEqual(before);
    },
  );

  it.each(inPipeline)(
    '$id responds with 404 before 403 in a hidden pipeline',
    async operation => {
      const api = await shared();

      const { status } = await api.send(
        operation,
        allBut(pipelineReadPermission, operation.permission),
      );

      expect(status).toBe(404);
    },
  );

  // Last, because these requests write.
  it('requires no undeclared permission, and has a handler for each route', async () => {
    const api = await shared();
    const failures: string[] = [];

    for (const operation of all.filter(it => it.access === 'credentials')) {
      const { permission, check } = operation;
      const { status, body } = await api.send(
        operation,
        requested =>
          requested.name === 'catalog.entity.read' ||
          only(
            pipelineReadPermission,
            stageReadPermission,
            permission,
            check === 'andManagePolicies' || check === 'orCatalogPlugin'
              ? policyManagePermission
              : undefined,
          )(requested),
      );
      if (status === 403 || status >= 500) {
        failures.push(`${operation.id}: ${body.error.message}`);
      }
    }

    expect(failures).toEqual([]);
  });
});
