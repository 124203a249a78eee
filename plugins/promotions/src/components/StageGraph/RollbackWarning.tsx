import { Decision } from '@promotions/backstage-plugin-promotions-common';
import { useTexts } from '../../hooks/useTexts';
import { membersWithWarnings } from '../../lib/freightSets';
import { StatusBadge } from '../common';

/** Names the versions of a decision that were rolled back earlier. */
export function RollbackWarning(props: {
  decision: Decision;
  nameOf(freight: string): string;
}) {
  const t = useTexts();
  const freight = membersWithWarnings(props.decision)
    .map(props.nameOf)
    .join(', ');
  return freight ? (
    <StatusBadge tone="warning" plain>
      {t('rolledBack.warning', { freight })}
    </StatusBadge>
  ) : null;
}
