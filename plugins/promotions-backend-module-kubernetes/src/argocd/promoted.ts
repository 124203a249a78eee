import { Expectation, expectPushed } from '../gitops/promoted';
import { Application, sourcesOf } from './application';
import { SyncContext } from './context';
import { indexOf } from './update';

/** The revisions that the sources of an Application must contain. */
export function expectationsOf(
  { spec }: Application,
  context: SyncContext,
): Expectation[] {
  const { revision, sources: updates } = context.config;
  const all = spec?.sourceHydrator
    ? [spec.sourceHydrator.drySource]
    : sourcesOf(spec);
  const sources = all.map(({ repoURL, targetRevision }, index) => ({
    index,
    repository: repoURL,
    ref: targetRevision,
  }));
  if (revision !== undefined) {
    return revision ? [{ sources, revisions: [revision] }] : [];
  }
  const tracking = sources.filter(
    ({ index }) =>
      !all[index].chart &&
      !updates?.some(
        item => item.targetRevision && indexOf(all, item) === index,
      ),
  );
  // With source updates, the step deploys its own changes. Expect a pushed
  // commit then only if a source tracks the branch that was pushed to.
  return expectPushed(tracking, context.left, {
    isBranchRequired: Boolean(updates),
    delivery: context,
  });
}
