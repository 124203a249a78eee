import { CheckContext } from '../../probes/checks';
import { ProbeBatches } from '../../probes/ProbeBatches';
import { ProbeInputs } from '../../probes/ProbeInputs';
import { ProbeContext, probeOnce } from '../../probes/probes';
import { Probe } from '../../probes/Probe';

/** Runs one probe as the watcher does, without its schedule, cache and batching. */
export async function runProbe(
  context: CheckContext & Pick<ProbeContext, 'deployments'>,
  probe: Probe,
): Promise<boolean> {
  const { store } = context.access;
  const inputs = new ProbeInputs(store);
  const input = await inputs.find(probe, 0);
  if (!input || input === 'over') {
    throw new Error(`${probe.watch.type} is not watched.`);
  }
  const { hasResponded } = await probeOnce(
    {
      ...context,
      withConcurrencyLimit: ask => ask(),
      extend: async found => (await store.extendConditions([found]))[0],
      batches: new ProbeBatches(context.access),
      forgetInput: id => inputs.forget(id),
    },
    probe,
    input,
  );
  return hasResponded;
}
