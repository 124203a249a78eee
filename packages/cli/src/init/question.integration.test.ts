import { deployment, forEach, overlays } from './__testUtils__/repositories';
import { useInit } from './__testUtils__/useInit';

const { commit, read, run } = useInit();
const files = {
  ...overlays(['dev', 'prod'], 'a/', 'acme/cart'),
  ...overlays(['dev', 'prod'], 'b/', 'acme/search'),
};

it('prints complete commands outside a terminal', async () => {
  await commit(files);
  const { code, stderr } = await run(
    ['init', 'shop', 'gitops', '--no-cluster', '-o', "it's new"],
    { stdin: '1\n', env: { npm_config_user_agent: 'yarn/4.4.1' } },
  );

  expect(code).toBe(2);
  expect(stderr).toContain(
    String.raw`  yarn promotions init shop gitops --output 'it'\''s new' --no-cluster --image acme/search`,
  );
});

it('warns that a command orders the regions of an environment', async () => {
  const stages = ['dev', 'prod-eu', 'prod-us'];
  await commit({
    ...overlays(stages, 'a/', 'acme/cart'),
    ...overlays(stages, 'b/', 'acme/search'),
  });

  expect((await run(['init', 'shop', 'gitops'])).stderr).toContain(
    'follow each other, instead of being parallel: prod-eu, prod-us.',
  );
});

it('chooses the image and its stages in one command', async () => {
  await commit({
    ...files,
    ...forEach(['shop', 'shop-dev'], folder => ({
      [`${folder}/kustomization.yaml`]: { resources: ['api', 'ui'] },
      ...forEach(['api', 'ui'], name => ({
        [`${folder}/${name}/web.yaml`]: deployment(name, `acme/${name}:1.0.0`),
        [`${folder}/${name}/kustomization.yaml`]: { resources: ['web.yaml'] },
      })),
    })),
  });

  expect((await run(['init', 'shop', 'gitops'])).stderr).toContain(
    '--image acme/api --stage dev=shop-dev/api --stage production=shop/api\n',
  );
});

it.each([false, true])(
  'prints a command with a placeholder if no file names the image (terminal: %s)',
  async isTTY => {
    await commit(
      forEach(['dev', 'prod'], name => ({
        [`${name}/shop.yaml`]: { image: { tag: '1.0.0' } },
      })),
    );
    const args = ['init', 'shop', 'gitops'];

    expect(await run(args, { isTTY, stdin: '1\n' })).toMatchObject({
      code: 2,
      stderr: expect.stringContaining(
        "after replacing <image>:\n  # dev, prod: image.tag at 1.0.0\n  promotions init shop gitops --image '<image>' --stage dev=dev/shop.yaml:image.tag --stage prod=prod/shop.yaml:image.tag\n",
      ),
    });
    expect((await run([...args, '--image', 'acme/shop'])).code).toBe(0);
  },
);

it('prompts in a terminal', async () => {
  await commit(files);
  const { code, stderr } = await run(['init', 'shop', 'gitops'], {
    isTTY: true,
    stdin: '2\n',
  });

  expect(stderr).toContain('2. --image acme/search --stage dev=b/overlays/dev');
  expect(code).toBe(0);
  expect((await read('promotions.yaml')).spec.image).toBe('acme/search');
});

it.each(['', '\n', '3\n'])('stops at the reply %j', async stdin => {
  await commit(files);

  expect(
    await run(['init', 'shop', 'gitops'], { isTTY: true, stdin }),
  ).toMatchObject({
    code: 2,
    stderr: expect.stringContaining('promotions init shop gitops --image'),
  });
});

it('shows the changed lines without Kustomize, but proves nothing', async () => {
  await commit(files);
  const { stdout } = await run(['init', 'acme/cart', 'gitops']);

  expect(stdout).toMatch(
    /Not checked: kustomize is not installed\n +a\/overlays\/dev\/kustomization.yaml\n +- +newTag: 1.0.0\n +\+ +newTag: 999.0.0-trial/,
  );
});
