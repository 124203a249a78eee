import { startWithModule } from './__testUtils__/Backend';
import {
  documentWith,
  job,
  promotions,
  stageWith,
} from './__testUtils__/manual';

describe('what a pipeline may not reach', () => {
  it('is an error of its document', async () => {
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
