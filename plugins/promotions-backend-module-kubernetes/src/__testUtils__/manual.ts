import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse, stringify } from 'yaml';

export const SECRET = 'a-secret-token';

/** The YAML blocks of a page, for the cluster `limited`. */
const blocksOf = (page: string) =>
  [
    ...readFileSync(join(__dirname, '../../../../docs', page), 'utf8')
      .replaceAll('staging-eu', 'limited')
      .replace('${SMOKE_TOKEN}', SECRET)
      .matchAll(/```yaml\n(.*?)```/gs),
  ].map(([, text]) => parse(text));

export const [example, { promotions }, role, binding, ownAccount] = blocksOf(
  'integrations/kubernetes.md',
);
export const gitopsRole = blocksOf('integrations/argo-cd-and-flux.md').find(
  ({ kind }) => kind === 'ClusterRole',
);
export const [, , workloadsRole] = blocksOf('integrations/workloads.md');

export const [, argoCdAccount, argoCdRole] = blocksOf(
  'integrations/argo-cd-api.md',
);

export const job = (namespace: string, more = {}) => ({
  uses: 'kubernetes-job',
  with: {
    cluster: 'limited',
    namespace,
    image: 'smoke:${{ promotion.id }}',
    env: { TOKEN: '${{ secrets.smoke_token }}' },
    ...more,
  },
});
export const stageWith = (verification: object) => ({
  name: 'staging',
  promotion: { steps: [{ uses: 'compose-output', with: { done: true } }] },
  verification,
});
export const documentWith = (...stages: object[]) =>
  stringify({ ...example, spec: { stages } });
