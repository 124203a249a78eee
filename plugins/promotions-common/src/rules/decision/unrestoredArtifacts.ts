import { repositoryKey } from '../../lib/forges';
import { formatList } from '../../lib/sentences';
import { Artifact, Freight, Pipeline } from '../../model';
import { compareFreight, declaredOrigin, displayVersion } from '../../versions';

/**
 * Says what a return to older freight cannot restore, because that has no such artifact.
 * For example, the origin subscribed to a `config` commit only after it was created.
 */
export function describeUnrestored(
  { origins }: Pick<Pipeline, 'origins'>,
  from: Freight,
  to: Freight,
): string | undefined {
  if (from.origin !== to.origin || compareFreight(from, to) >= 0) {
    return undefined;
  }
  const watched = (
    origins.find(it => it.name === declaredOrigin(from))?.subscriptions ?? []
  )
    .filter(({ uses }) => uses === 'git')
    .map(({ config }) => repositoryKey(String(config.url)));
  // The commit that an image was built from returns with that image.
  const isDeployed = (it: Artifact) =>
    it.kind !== 'commit' || watched.includes(repositoryKey(it.repository));
  const [had, has] = [from, to].map(it => it.artifacts.filter(isDeployed));
  const count = (all: Artifact[], { kind }: Artifact) =>
    all.filter(it => it.kind === kind).length;
  // An artifact that was only renamed has a counterpart of its kind.
  const missing = had
    .filter(it => count(has, it) < count(had, it))
    .filter(
      it => !has.some(({ kind, name }) => kind === it.kind && name === it.name),
    )
    .map(({ kind, name }) => `${kind} ${name}`);
  return missing.length > 0
    ? `${displayVersion(to)} has no ${formatList(missing, 'or')}, so that part of ${displayVersion(from)} is not rolled back`
    : undefined;
}
