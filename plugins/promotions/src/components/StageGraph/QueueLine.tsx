import { Link } from '@backstage/ui';
import { BoardStage } from '@promotions/backstage-plugin-promotions-common';
import { useRunHref } from '../../hooks/useRunHref';
import { useTexts } from '../../hooks/useTexts';
import { waitingOf } from '../../lib/waiting';
import { StatusBadge } from '../common';

/** Shows the next queued promotion, what it waits for, and how many follow. */
export function QueueLine(props: {
  stage: BoardStage;
  /** Returns the display name for a freight ID. */
  nameOf(freight: string): string;
}) {
  const t = useTexts();
  const runHref = useRunHref();
  const { stage } = props;
  const [next, ...more] = stage.queue;
  if (!next) {
    return null;
  }
  const approvals = waitingOf(stage, next)?.approvals ?? 0;
  return (
    <StatusBadge tone="waiting" plain>
      <Link href={runHref(next.id)} variant="body-small">
        {next.freight.map(props.nameOf).join(', ')}
      </Link>{' '}
      {approvals > 0
        ? t('graph.waitsApprovals', { count: approvals })
        : t('graph.waits')}
      {more.length > 0 &&
        `, ${t('freight.more', { number: String(more.length) })}`}
    </StatusBadge>
  );
}
