import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse, stringify } from 'yaml';

export const SECRET = 'a-secret-token';

/** The user of the cluster `limited` gets no more than the role of the page. */
export const [example, { promotions }, role] = [
  ...readFileSync(join(__dirname, '../../../../docs/kubernetes.md'), 'utf8')
    .replaceAll('staging-eu', 'limited')
    .replace('${SMOKE_TOKEN}', SECRET)
    .matchAll(/```yaml\n(.*?)```/gs),
].map(([, text]) => parse(text));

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
