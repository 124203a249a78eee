import { Comparison } from './Comparison';

/** Every change of a version has a row, and no harmless commit has one. */
export async function checkChangeLog(comparison: Comparison) {
  const { client, git, service, target } = comparison.world;
  const { items } = await client.listChangeLog({
    category: 'writes',
    limit: 100,
  });
  const unexplained = new Set(items.filter(({ kind }) => kind === 'outside'));
  for (const change of await git.imageChanges()) {
    const { stage, commit, before, after, isByHand } = change;
    const version = service.versionOf(after);
    const kind = isByHand ? 'outside' : 'promotion';
    const rows = items.filter(
      row =>
        row.kind === kind &&
        row.stage === stage &&
        row.commits?.some(it => it.commit === commit),
    );
    const hasWrongTag = [before, after].some(
      image => /:[^/]+@/.test(image) && !image.includes(`:${version}@`),
    );
    if (!isByHand || version !== service.versionOf(before) || hasWrongTag) {
      comparison.equal(
        `change log: ${kind} ${commit.slice(0, 8)} in ${stage}`,
        rows.map(row => row.versions),
        [[version]],
      );
      rows.forEach(row => unexplained.delete(row));
    }
  }
  comparison.equal(
    'change log: other outside changes',
    [...unexplained].reverse().map(row => `${row.stage} ${row.versions}`),
    (target.rollbacks ?? []).map(
      it => `${it.stage} ${service.versionOf(it.image)}`,
    ),
  );
}

/** Checks the promotion's page and the deployment behind the metrics after a rollback by hand. */
export async function checkOutcomes(comparison: Comparison) {
  const { client, pipelineId } = comparison.world;
  for (const { name: stage, expected } of comparison.stages) {
    if (expected.revertedByHand) {
      const subject = `${expected.revertedByHand} in ${stage}`;
      const { id } = await client.getFreight(
        pipelineId,
        expected.revertedByHand,
      );
      const { items } = await client.listPromotions(pipelineId, { stage });
      const promotion = items.find(({ freight }) => freight.includes(id))!;
      const { outcome } = await client.getPromotion(promotion.id);
      comparison.equal(`promotion: ${subject}`, outcome?.state, 'RolledBack');
      const log = await client.listChangeLog({ category: 'writes' });
      const { release } = log.items.find(it => it.id === promotion.id) ?? {};
      comparison.equal(`change log: ${subject}`, release?.state, 'RolledBack');
      const failed = await client.listDeployments({ pipelineId, failed: true });
      const isFailure = failed.items.some(
        it => it.promotionId === promotion.id,
      );
      comparison.equal(`metrics: ${subject} failed`, isFailure, true);
    }
  }
}

export function checkNotifications(comparison: Comparison) {
  const { notified, received } = comparison.step;
  const missing = notified.filter(it => !received.some(line => it.test(line)));
  const unexpected = received.filter(
    line => !notified.some(it => it.test(line)),
  );
  comparison.equal('missing notifications', missing.map(String), []);
  comparison.equal('unexpected notifications', unexpected, []);
}
