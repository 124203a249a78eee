import { Artifact } from '@promotions/backstage-plugin-promotions-common';
import { describeAnyDatabase } from '@promotions/testkit/databases';
import { image, setUp } from './__testUtils__/setUp';

const digest = `sha256:${'a'.repeat(64)}`;
const before = { ...image('1.0.0'), digest } as Artifact;
const after = { ...before, repository: 'new.example.com/app' } as Artifact;
const listing = (...artifacts: Artifact[]) => ({ images: { artifacts } });

describeAnyDatabase('an image that has moved', databases => {
  it('is offered again if it was deleted from the previous repository first', async () => {
    const { poll, list, versions, withdrawn } = await setUp(databases);
    Object.assign(list, { lookUpTag: async () => ({ digest }) });
    await poll(listing(before));
    const gone = [{ artifact: before, reason: 'Gone.' }];
    await poll({ images: { artifacts: [], withdrawn: gone } });
    expect(await withdrawn()).toEqual({ '1.0.0': 'Gone.' });

    await poll(listing(after));

    expect(await versions()).toEqual(['1.0.0']);
    expect(await withdrawn()).toEqual({});
  });

  it('shows a failed lookup as the error of the subscription, and retries', async () => {
    const { poll, list, versions, store, id } = await setUp(databases);
    const lookUpTag = jest.fn().mockResolvedValue({ digest });
    lookUpTag.mockRejectedValueOnce(new Error('Too many requests'));
    Object.assign(list, { lookUpTag });
    await poll(listing(before));

    await poll(listing(after));
    expect(await store.readSubscriptions(id)).toMatchObject([
      { error: 'Too many requests' },
    ]);

    await poll(listing(after));
    expect(await versions()).toEqual(['1.0.0']);
    expect((await store.readSubscriptions(id))[0].error).toBeUndefined();
  });
});
