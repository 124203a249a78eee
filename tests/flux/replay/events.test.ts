import { DeploymentEvent } from '@promotions/backstage-plugin-promotions-common';
import { aSender } from '../../../plugins/promotions-backend/src/integrations/events/__testUtils__/bodies';
import { readFlux } from '../../../plugins/promotions-backend/src/integrations/events/formats/flux';
import { listRecordings, readRecording } from '../lib/recording';
import { findVersion, listChanges } from './queries';

/** Returns the events that report a deployment after the first one. */
function replay(name: string) {
  const recording = readRecording(name);
  return recording.events
    .map(body => readFlux(body, aSender()))
    .flatMap(parsed =>
      'event' in parsed
        ? {
            ...(parsed.event as DeploymentEvent),
            ...parsed.details,
            version: findVersion(
              recording,
              (parsed.event as DeploymentEvent).revision,
            ),
          }
        : [],
    )
    .filter(({ version }) => version !== '1.0.0');
}

it.each(listRecordings())(
  "reads the target of %s, and omits Helm's log",
  name => {
    const events = replay(name);
    expect(
      listChanges(events.map(it => `${it.entityRef} ${it.stage} ${it.target}`)),
    ).toEqual(['component:default/orders prod prod']);
    expect(events.map(it => it.message).join()).not.toContain('Last Helm logs');
  },
);

it.each([
  ['slow-pods', ['1.1.0 Succeeded', '1.2.0 Failed', '1.2.0 Succeeded']],
  // No event arrives when git returns to the release that Helm has restored.
  ['helm-rollback', ['1.1.0 Succeeded', '1.2.0 Failed']],
  ['new-chart', ['1.1.0 Succeeded']],
])('reads the results of %s', (name, expected) => {
  const results = replay(name).filter(({ phase }) => phase !== 'Started');
  expect(listChanges(results.map(it => `${it.version} ${it.phase}`))).toEqual(
    expected,
  );
});

it.each([
  ['slow-pods', { applied: true }],
  ['invalid-manifest', { diagnosis: { notApplied: true } }],
  ['broken-neighbor', { diagnosis: { shared: true } }],
  ['helm-rollback', { diagnosis: { restored: true } }],
])('explains the failure of %s', (name, details) => {
  const failures = replay(name).filter(({ phase }) => phase === 'Failed');
  expect(failures.at(-1)).toMatchObject({ version: '1.2.0', ...details });
});

it('names the annotation if the events have only the chart', () => {
  expect(replay('suspended').at(-1)).toMatchObject({
    version: '0.1.0',
    diagnosis: { chartOnly: expect.stringContaining('promotions.version') },
  });
});

it('tells a Kustomization without wait from one that has waited', () => {
  const [without, waited] = ['no-wait', 'slow-pods'].map(name =>
    replay(name).find(({ phase }) => phase === 'Succeeded')!,
  );
  expect(without.diagnosis?.unchecked).toContain('wait: true');
  expect(waited.diagnosis).toEqual({ announcesChanges: true, checked: true });
});
