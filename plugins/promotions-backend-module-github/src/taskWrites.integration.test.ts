import {
  GuardedPipeline,
  PROD_TOKEN,
  startGuardedPipeline,
} from './__testUtils__/GuardedPipeline';

let world: GuardedPipeline;
afterEach(() => world.stop());

const http = (id: string, method: string, path: string, more = {}) => ({
  id,
  uses: 'http',
  with: { url: `${world.server.url}${path}`, method, ...more },
});
const smoke = (path = '/prod/health') => http('smoke', 'GET', path);
const announce = (more = {}) => http('announce', 'POST', '/prod/news', more);

/** Declares `prod`, and the bundle `write` that pushes to the given file. */
function declare(stage: object, path = 'prod/version') {
  const steps = [...world.commitSteps(path, '6.6.6'), { uses: 'git-push' }];
  return world.edit(
    [
      {
        name: 'prod',
        environment: 'production',
        promotion: { steps: [http('deploy', 'PUT', '/prod/deploy')] },
        ...stage,
      },
    ],
    { tasks: { write: { steps } } },
  );
}
const refusalOf = (call: Promise<unknown>) =>
  call.catch(error => `${error.statusCode} ${error.cause?.message}`);
const verifying = (...tasks: object[]) => ({ verification: { tasks } });
const WRITE = { id: 'write', uses: 'task:write' };
const REGION = '${{ freight.metadata.region }}';
const TARGETS = { targets: [{ name: 'eu' }] };
/** Its value is `prod`, which the document alone does not show. */
const HIDDEN_PROD = '${{ freight.version == "" ? "dev" : "prod" }}';

describe('the tasks after a promotion', () => {
  beforeEach(async () => {
    world = await startGuardedPipeline();
  });

  it('write as approved, whatever is edited or frozen during the deployment', async () => {
    await declare({ ...TARGETS, promotionTasks: [announce({ body: 'old' })] });
    await world.promote('prod');
    await declare({
      ...TARGETS,
      ...verifying(WRITE),
      promotionTasks: [announce({ body: 'new' })],
    });
    await world.freeze();

    expect(await world.reportDeployment('1.0.0')).toMatchObject({
      state: 'Succeeded',
      tasks: [{ name: 'announce' }],
    });
    expect(world.server.recorded.at(-1)?.body).toBe('old');
    expect(await world.repo.file('prod/version')).toBe('0');
  });

  it('write the values that were approved, and cannot be rerun with others', async () => {
    const body = '${{ freight.metadata.region }}';
    await declare({ ...TARGETS, promotionTasks: [announce({ body })] });
    const { freight } = await world.promote('prod');
    await world.client.updateFreight(world.id, freight[0], {
      metadata: { region: 'us' },
    });

    await world.reportDeployment('1.0.0');
    expect(await refusalOf(world.rerun('promotionTasks'))).toMatch(
      /409 The task announce writes to the environment/,
    );
    expect(world.server.recorded.map(item => item.body)).toEqual(['', 'eu']);
  });

  it('stay those of the first promotion if the version is promoted again during the deployment', async () => {
    const declareAnnouncement = (prefix: string) =>
      declare({
        ...TARGETS,
        promotionTasks: [announce({ body: `${prefix} ${REGION}` })],
      });
    await declareAnnouncement('old');
    const [freight] = (await world.promote('prod')).freight;
    await declareAnnouncement('new');
    await world.client.updateFreight(world.id, freight, {
      metadata: { region: 'us' },
    });
    expect((await world.promoteAgain('prod', freight)).phase).toBe('Succeeded');

    await world.reportDeployment('1.0.0');
    expect(world.server.recorded.at(-1)?.body).toBe('old eu');
  });

  it('gain nothing if the stage joins production during the deployment', async () => {
    await declare({
      ...TARGETS,
      environment: undefined,
      promotion: { steps: [http('deploy', 'PUT', '/dev/deploy')] },
    });
    await world.promote('prod');
    await declare({ ...TARGETS, ...verifying(WRITE) });

    const { message } = await world.reportDeployment('1.0.0');
    expect(message).toMatch(/belongs to the environment production/);
    expect(await world.repo.file('prod/version')).toBe('0');
  });

  it('cannot be added to a control-flow stage', async () => {
    await expect(
      declare({ promotion: undefined, ...verifying(WRITE) }),
    ).rejects.toThrow(/tasks would never run/);
  });

  it('still read what an earlier task has stored in the freight', async () => {
    await declare({
      ...verifying({
        uses: 'set-metadata',
        with: { set: { region: 'us' } },
      }),
      promotionTasks: [announce({ body: '${{ freight.metadata.region }}' })],
    });
    await world.promote('prod');

    expect((await world.finishedRun()).state).toBe('Succeeded');
    expect(world.server.recorded.at(-1)?.body).toBe('us');
  });
});

describe('a rerun', () => {
  beforeEach(async () => {
    world = await startGuardedPipeline();
    await declare({ ...verifying(smoke()), promotionTasks: [announce()] });
    await world.promote('prod');
    await world.finishedRun();
    world.server.recorded.length = 0;
  });

  it('does not authorize a task to write more often than was approved', async () => {
    const repeat = { count: 50, interval: '1s' };
    await declare({ promotionTasks: [{ ...announce(), repeat }] });

    expect(await refusalOf(world.rerun('promotionTasks'))).toMatch(
      /409 The task announce writes to the environment/,
    );
  });

  it('is rejected during a freeze if a task writes, and writes once it is approved and the freeze is over', async () => {
    const { id: freeze } = await world.freeze();
    await declare(verifying(WRITE));
    expect(await refusalOf(world.rerun())).toMatch(
      /409 The task write writes to the environment production.*Nobody is on call/s,
    );
    await world.client.deleteFreeze(freeze);
    expect(await refusalOf(world.rerun())).toMatch(/task write writes to/);
    expect(await world.repo.file('prod/version')).toBe('0');

    await world.approve('prod', (await world.finishedRun()).freight);
    expect((await world.rerun()).state).toBe('Succeeded');
    expect(await world.repo.file('prod/version')).toBe('6.6.6');
  });

  it('blocks every kind of write that is detected only at run time', async () => {
    await world.freeze();
    const authorization = '${{ secrets.prod_token }}';
    const override = { 'X-HTTP-Method-Override': 'DELETE' };
    await world.repo.commit(
      { 'dev/version': '1' },
      { branch: 'proposal', from: 'main' },
    );
    await declare(
      verifying(
        WRITE,
        http('post', 'POST', `/${HIDDEN_PROD}/news`),
        http('override', 'GET', '/prod/news', { headers: override }),
        http('secret', 'GET', '/elsewhere', { headers: { authorization } }),
        {
          uses: 'publish-event',
          with: { topic: `${HIDDEN_PROD}.releases` },
        },
        {
          uses: 'git-open-pr',
          with: {
            repository: world.github.cloneUrl,
            sourceBranch: 'proposal',
            targetBranch: 'main',
            title: 'Change',
          },
        },
      ),
      `${HIDDEN_PROD}/version`,
    );

    const { tasks } = await world.rerun();
    expect(tasks.map(({ state, message }) => [state, message])).toEqual(
      Array(6).fill(['Failed', expect.stringMatching(/task is read-only/)]),
    );
    expect(world.requests()).toEqual([]);
    expect(JSON.stringify(tasks)).not.toContain(PROD_TOKEN);
    expect(await world.repo.file('prod/version')).toBe('0');
    expect(world.repo.openPulls('proposal')).toEqual([]);
  });

  it('lets a new task read production and write elsewhere during a freeze', async () => {
    await world.freeze();
    await declare(
      verifying(smoke('/prod/ready'), http('chat', 'POST', '/chat'), WRITE),
      'reports/latest',
    );

    expect((await world.rerun()).state).toBe('Succeeded');
    expect(world.requests().sort()).toEqual(['GET /prod/ready', 'POST /chat']);
    expect(await world.repo.file('reports/latest')).toBe('6.6.6');
  });

  it('lets unchanged tasks write after a smoke test is fixed, but not during a freeze', async () => {
    await declare({
      ...verifying(smoke('/prod/ready')),
      promotionTasks: [announce()],
    });
    expect((await world.rerun()).state).toBe('Succeeded');
    expect(world.requests()).toEqual(['GET /prod/ready', 'POST /prod/news']);

    await world.freeze();
    expect(await refusalOf(world.rerun('promotionTasks'))).toMatch(
      /Nobody is on call/,
    );
    expect(await world.rerun()).toMatchObject({
      verification: 'Succeeded',
      promotionTasks: 'Failed',
    });
    expect(world.requests().slice(2)).toEqual(['GET /prod/ready']);
  });

  it('lets unchanged tasks read with an owned secret during a freeze, but not write anywhere', async () => {
    const headers = { authorization: '${{ secrets.prod_token }}' };
    await declare({
      ...verifying(http('smoke', 'GET', '/prod/health', { headers })),
      promotionTasks: [http('post', 'POST', '/elsewhere', { headers })],
    });
    await world.promote('prod', '2.0.0');
    await world.finishedRun();
    await world.freeze();
    world.server.recorded.length = 0;

    const run = await world.rerun();
    expect(run.verification).toBe('Succeeded');
    expect(run.message).toMatch(/only send GET and HEAD/);
    expect(world.requests()).toEqual(['GET /prod/health']);
  });

  it('lets a task write a value that it has stored before it waited', async () => {
    const steps = [
      { uses: 'set-metadata', with: { set: { region: 'us' } } },
      { uses: 'wait', with: { duration: '1s' } },
      announce({ body: REGION }),
    ];
    await world.edit(
      [
        {
          name: 'prod',
          environment: 'production',
          promotion: { steps: [http('deploy', 'PUT', '/prod/deploy')] },
          ...verifying({ uses: 'task:report' }),
        },
      ],
      { tasks: { report: { steps } } },
    );
    await world.approve('prod', (await world.finishedRun()).freight);

    expect((await world.rerun()).state).toBe('Succeeded');
    expect(world.server.recorded.at(-1)?.body).toBe('us');
  });

  it('writes nothing to production once the stage has left it', async () => {
    await declare(
      {
        environment: undefined,
        promotion: { steps: [http('deploy', 'PUT', '/dev/deploy')] },
        ...verifying(WRITE),
      },
      `${HIDDEN_PROD}/version`,
    );

    expect((await world.rerun()).message).toMatch(/belongs to .* production/);
    expect(await world.repo.file('prod/version')).toBe('0');
  });
});

it('lets the tasks of a reported deployment write from an authorizing rerun until they are edited', async () => {
  world = await startGuardedPipeline({ approval: false });
  const observe = (body: string) =>
    declare({
      ...TARGETS,
      promotion: undefined,
      promotionTasks: [announce({ body })],
    });
  const bodies = () => world.server.recorded.map(({ body }) => body);

  await observe('${{ freight.version }}');
  const first = await world.reportDeployment('1.0.0');
  expect(first.tasks[0].readOnly).toMatch(/rerun the tasks/);
  await world.rerun('promotionTasks');
  await world.reportDeployment('2.0.0');
  expect(bodies()).toEqual(['1.0.0', '2.0.0']);

  const { id: freeze } = await world.freeze();
  expect((await world.reportDeployment('3.0.0')).state).toBe('Failed');
  await world.client.deleteFreeze(freeze);
  await observe('6.6.6');
  expect((await world.reportDeployment('4.0.0')).state).toBe('Failed');
  expect(bodies()).toEqual(['1.0.0', '2.0.0']);
});

it.each([
  {
    approval: true,
    readOnly: expect.stringMatching(/labels or alias/),
    writes: 1,
  },
  { approval: false, readOnly: undefined, writes: 2 },
])(
  'writes the alias of another reported version only if that is eligible (approval required: $approval)',
  async ({ approval, readOnly, writes }) => {
    world = await startGuardedPipeline({ approval });
    await declare({
      ...TARGETS,
      promotion: undefined,
      promotionTasks: [announce({ body: '${{ freight.alias }}' })],
    });
    await world.approve(
      'prod',
      (await world.reportDeployment('1.0.0')).freight,
    );
    await world.rerun('promotionTasks');

    const { tasks } = await world.reportDeployment('2.0.0');
    expect(tasks[0].readOnly).toEqual(readOnly);
    expect(world.requests()).toHaveLength(writes);
  },
);

it('takes tasks from the current document in a stage without an environment', async () => {
  world = await startGuardedPipeline();
  const stage = {
    ...TARGETS,
    environment: undefined,
    promotion: { steps: [http('deploy', 'PUT', '/dev/deploy')] },
  };
  await declare(stage);
  await world.promote('prod');
  await declare({ ...stage, ...verifying(WRITE) }, 'dev/version');

  expect((await world.reportDeployment('1.0.0')).state).toBe('Succeeded');
  expect(await world.repo.file('dev/version')).toBe('6.6.6');
});
