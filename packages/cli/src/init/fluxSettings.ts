import { listAt, textAt } from './Manifests';
import { PipelineStage } from './model';

/** Points out the settings of a stage's Flux objects that leave a release unchecked. */
export function describeFluxSettings({
  name: stage,
  controllers,
  fields,
}: PipelineStage): string[] {
  const hasHelm = controllers.some(({ kind }) => kind === 'HelmRelease');
  const unchecked = `Flux checks no workload of ${stage}, so a failed rollout counts as ready.`;
  return controllers.flatMap(
    ({ kind, name, manifest, folders, valueFiles }) => {
      const setting = (path: string) =>
        textAt(manifest.value, 'spec', ...path.split('.'));
      const object = `the ${kind} ${name} in ${manifest.file}`;
      const editsChart = fields.some(
        ({ path }) =>
          valueFiles.includes(path) ||
          folders.some(it => path === `${it}/values.yaml`),
      );
      const notes = [
        // Helm waits for the workloads of a HelmRelease.
        kind === 'Kustomization' &&
          !hasHelm &&
          setting('wait') !== 'true' &&
          listAt(manifest.value, 'spec', 'healthChecks').length === 0 &&
          `${unchecked} Set \`wait: true\` on ${object}.`,
        setting('upgrade.disableWait') === 'true' &&
          `${unchecked} Remove \`upgrade.disableWait\` from ${object}.`,
        ...[
          'test.ignoreFailures',
          'upgrade.remediation.ignoreTestFailures',
        ].map(
          key =>
            setting(key) === 'true' &&
            `A failed Helm test counts as ready in ${stage}. Remove \`${key}\` from ${object}.`,
        ),
        kind === 'HelmRelease' &&
          editsChart &&
          setting('chart.spec.reconcileStrategy') !== 'Revision' &&
          `Flux ignores edits of the chart of ${stage}. Set \`chart.spec.reconcileStrategy: Revision\` on ${object}.`,
        setting('suspend') === 'true' &&
          `Releases to ${stage} wait until you resume ${object}.`,
      ];
      return notes.filter(note => note !== false);
    },
  );
}
