/* eslint-disable no-restricted-imports -- only Node.js can collect the garbage */
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { act, renderHook } from '@testing-library/react';
import { usePolling } from './usePolling';

it('does not retain unchanged responses', async () => {
  const answers: WeakRef<object>[] = [];
  const load = async () => {
    const answer = {};
    answers.push(new WeakRef(answer));
    return answer;
  };
  const { result } = renderHook(() =>
    usePolling({
      key: 'quiet',
      load,
      interval: () => undefined,
      same: () => true,
    }),
  );
  for (let turn = 0; turn < 100; turn++) {
    await act(async () => result.current.refresh());
  }
  setFlagsFromString('--expose-gc');
  runInNewContext('gc()');

  const kept = answers.flatMap(answer => answer.deref() ?? []);
  expect(answers).toHaveLength(101);
  expect(kept).toContain(result.current.data);
  expect(kept.length).toBeLessThan(10);
});
