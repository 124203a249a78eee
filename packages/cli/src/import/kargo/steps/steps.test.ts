import { renderTemplate } from '@promotions/backstage-plugin-promotions-common/internal';
import {
  REPO,
  IMAGE,
  stage,
  importResources,
  importSteps,
  clone,
  push,
  write,
} from './__testUtils__/importResources';

describe('steps', () => {
  it('translates the spellings that predate expressions', () => {
    const { steps } = importSteps(
      {
        uses: 'git-clone',
        config: {
          repoURL: 'git@git.example.com:shop/deploy.git',
          checkout: [
            { fromFreight: true, path: './src' },
            { branch: 'dev', create: true, path: './out' },
          ],
        },
      },
      { uses: 'git-overwrite', config: { inPath: './src', outPath: './out' } },
      {
        uses: 'helm-update-image',
        as: 'image',
        config: {
          path: './out/values.yaml',
          images: [
            { image: IMAGE, key: 'containers.0.image', value: 'ImageAndTag' },
          ],
        },
      },
      {
        uses: 'git-commit',
        config: { path: './out', messageFromSteps: ['image'] },
      },
      {
        uses: 'git-push',
        config: { path: './out', generateTargetBranch: true },
      },
      {
        uses: 'git-open-pr',
        as: 'open-pr',
        config: {
          repoURL: REPO,
          sourceBranchFromStep: 'step-5',
          targetBranch: 'dev',
        },
      },
      {
        uses: 'git-wait-for-pr',
        as: 'merged',
        config: { repoURL: REPO, prNumberFromStep: 'open-pr' },
      },
      {
        uses: 'argocd-update',
        config: {
          apps: [
            {
              name: 'web',
              sources: [{ repoURL: REPO, desiredCommitFromStep: 'merged' }],
            },
          ],
        },
      },
    );

    expect(steps).toMatchObject([
      { with: { url: REPO, commit: '${{ freight.commits.deploy.id }}' } },
      { uses: 'git-clone', with: { branch: 'dev', create: true } },
      { uses: 'git-clear' },
      { uses: 'copy' },
      {
        with: {
          set: {
            'containers[0].image': `${IMAGE}:\${{ freight.images.web.tag }}`,
          },
        },
      },
      { uses: 'git-commit' },
      { id: 'git-push' },
      { with: { sourceBranch: "${{ outputs['git-push'].branch }}" } },
      { with: { number: "${{ outputs['open-pr'].number }}" } },
      {
        uses: 'argocd-sync',
        with: { revision: '${{ outputs.merged.commit }}' },
      },
    ]);
  });

  it('updates the sources of Applications, and asks for their grant and annotations', () => {
    const chart = {
      repoURL: 'registry.example.com/charts',
      chart: 'db',
      updateTargetRevision: true,
      helm: {
        images: [{ key: 'tag', value: `\${{ imageFrom("${IMAGE}").Tag }}` }],
      },
    };
    const { steps, promotions, configuration } = importSteps({
      uses: 'argocd-update',
      config: {
        apps: [
          { name: 'db-${{ ctx.stage }}', sources: [chart] },
          {
            name: 'web',
            sources: [
              {
                repoURL: REPO,
                kustomize: { images: [{ repoURL: IMAGE, useDigest: true }] },
              },
            ],
          },
        ],
      },
    });

    expect(
      steps.map((step: { with: { sources: object } }) => step.with.sources),
    ).toEqual([
      [
        {
          repoURL: chart.repoURL,
          chart: 'db',
          targetRevision: '${{ freight.charts.db.version }}',
          parameters: { tag: '${{ freight.images.web.tag }}' },
        },
      ],
      [
        {
          repoURL: REPO,
          images: [`${IMAGE}@\${{ freight.images.web.digest }}`],
        },
      ],
    ]);
    expect(promotions.grants[0].clusters[0].names).toEqual(['db-dev', 'web']);
    expect(configuration).toContain('promotions.update');
  });

  it('keeps polling an HTTP service, and asks for its host and secret', () => {
    const { steps, promotions } = importSteps({
      uses: 'http',
      retry: { timeout: '10m0s', errorThreshold: 3 },
      continueOnError: true,
      config: {
        method: 'POST',
        url: 'https://ci.example.com/${{ ctx.promotion }}',
        headers: [
          { name: 'Authorization', value: "Bearer ${{ secret('ci').token }}" },
        ],
        body: '${{ quote({ "stage": ctx.stage }) }}\n',
        successExpression:
          "response.status == 200 && response.body.stage == '${{ ctx.stage }}'",
      },
    });

    expect(steps[0]).toMatchObject({
      retry: { timeout: '10m0s', errorThreshold: 3 },
      continueOnError: true,
      with: {
        headers: { Authorization: 'Bearer ${{ secrets.shop_ci_token }}' },
        json: { stage: '${{ stage.name }}' },
        successExpression:
          "response.status == 200 && has(response.body.stage) && response.body.stage == 'dev'",
        failureExpression: 'false',
      },
    });
    expect(promotions.grants[0].secrets).toEqual(['shop_ci_token']);
    expect(promotions.grants[0].hosts).toContainEqual({
      host: 'ci.example.com',
    });
  });

  it('does not give two secrets the same name', () => {
    const headers = ['api-key', 'api_key'].map(name => ({
      name,
      value: `\${{ secret('ci')['${name}'] }}`,
    }));
    const { untranslated } = importResources(
      stage('dev', [
        { uses: 'http', config: { url: 'https://ci.example.com', headers } },
      ]),
    );

    expect(untranslated).toEqual([
      [expect.stringContaining('api_key'), expect.stringContaining('Rename')],
    ]);
  });

  it('falls back to another output if a step was skipped', () => {
    const { steps } = importSteps(
      clone,
      { ...push, as: 'direct' },
      { ...push, as: 'optional', if: '${{ ctx.stage == "prod" }}' },
      write('${{ outputs.optional?.commit ?? outputs.direct.commit }}'),
    );
    const commit = (optional: object) =>
      renderTemplate(steps[3].with.set.value, {
        outputs: { direct: { commit: 'a' }, optional },
      });

    expect([commit({}), commit({ commit: 'b' })]).toEqual(['a', 'b']);
  });

  it('waits for an Application through a condition of the stage', () => {
    const { spec, steps } = importSteps({
      uses: 'argocd-wait',
      config: { apps: [{ name: 'web-${{ ctx.stage }}' }] },
    });

    expect(spec.stages[0].conditions).toMatchObject([
      {
        type: 'ArgoCD',
        uses: 'argocd',
        with: { name: 'web-dev', synced: true },
      },
    ]);
    expect(steps).toMatchObject([
      { uses: 'wait-for-condition', with: { type: 'ArgoCD' } },
    ]);
  });

  it('treats a commit without changes as skipped, and stops after a failure', () => {
    const { steps } = importSteps(
      clone,
      {
        uses: 'git-commit',
        as: 'commit',
        config: { path: './repo', message: 'Update' },
      },
      { ...push, if: "${{ status('commit') != 'Skipped' }}" },
      { uses: 'fail', if: '${{ failure() }}' },
    );

    expect(steps[2].if).toBe(
      "success() && (status('commit') == 'Succeeded' && !outputs.commit.changed ? 'Skipped' : status('commit')) != 'Skipped'",
    );
    expect(steps[3].if).toBe('failure()');
  });
});

describe('promotionMechanisms', () => {
  const importMechanisms = (update: object) => {
    const legacy = stage('dev', []);
    const promotionMechanisms = {
      gitRepoUpdates: [{ repoURL: REPO, writeBranch: 'live', ...update }],
      argoCDAppUpdates: [{ appName: 'web', appNamespace: 'apps' }],
    };
    return importResources({
      ...legacy,
      spec: { ...Object(legacy).spec, promotionMechanisms },
    });
  };

  it('edits the promoted commit, and moves the result to the branch of the stage', () => {
    const { steps, untranslated } = importMechanisms({
      kustomize: { images: [{ image: IMAGE, path: 'dev' }] },
      pullRequest: { github: {} },
    });

    expect(untranslated).toEqual([]);
    expect(steps).toMatchObject([
      { with: { commit: '${{ freight.commits.deploy.id }}', path: './src' } },
      { with: { branch: 'live', create: true, path: './out' } },
      {
        with: {
          path: './src/dev',
          images: [{ name: IMAGE, tag: '${{ freight.images.web.tag }}' }],
        },
      },
      ...[
        'git-clear',
        'copy',
        'git-commit',
        'git-push',
        'git-open-pr',
        'git-wait-for-pr',
      ].map(uses => ({ uses })),
      { uses: 'argocd-sync', with: { name: 'web', namespace: 'apps' } },
    ]);
  });

  it('skips an image that no freight has, as Kargo does', () => {
    const { steps, untranslated, changed } = importMechanisms({
      kustomize: { images: [{ image: 'other', path: 'dev' }] },
    });

    expect(untranslated).toEqual([]);
    expect(JSON.stringify(steps)).not.toMatch(/kustomize-set-image|"fail"/);
    expect(changed).toContainEqual([
      '- image: other',
      expect.stringContaining('Kargo skips this update'),
    ]);
  });

  it('fails first if a mechanism has no equivalent', () => {
    const { steps, untranslated } = importMechanisms({ render: {} });

    expect(untranslated).toEqual([
      ['render: {}', expect.stringContaining('Kargo Render')],
    ]);
    expect(steps[0].uses).toBe('fail');
  });
});
