import { startWithModule } from './__testUtils__/Backend';
import {
  documentWith,
  job,
  promotions,
  stageWith,
} from './__testUtils__/manual';

describe('a namespace or service account without access', () => {
  it('is a document error', async () => {
    const tasks = [
      job('kube-system'),
      job('shop', { serviceAccount: 'admin' }),
    ];
    await expect(
      startWithModule({
        promotions,
        document: documentWith(stageWith({ tasks })),
      }),
    ).rejects.toThrow(
      /may not reach the namespace kube-system of the cluster limited.*may not use admin/,
    );
  });
});
