import { Inbox } from '../../promotion/ApprovalsPage/useInbox';
import { Polled } from '../../data/usePolling';
import { useTexts } from '../../texts/useTexts';
import { ActionError, Loading, StatusBadge } from '../../ui';
import { AttentionList } from './AttentionList';
import { entriesOf } from './entries';
import { FreezeLine } from './FreezeLine';
import { NEEDS_ATTENTION, useStagesInState } from './useStagesInState';

/** Lists what needs a person in the whole fleet, regardless of the filters. */
export function FleetAttention({ inbox }: { inbox: Polled<Inbox> }) {
  const t = useTexts();
  const stages = useStagesInState({ state: NEEDS_ATTENTION });
  const frozen = useStagesInState({ state: ['frozen'] });
  const error = stages.error ?? inbox.error ?? frozen.error;
  const empty =
    stages.loading || inbox.loading || stages.data?.catchingUp ? (
      <Loading heights={[88]} />
    ) : (
      <StatusBadge plain tone="success">
        {t('fleetAttention.none')}
      </StatusBadge>
    );
  return (
    <AttentionList
      title={t('fleetAttention.title')}
      entries={entriesOf(stages.data?.items ?? [], inbox.data?.items ?? [])}
      more={stages.data?.more || inbox.data?.more}
      // Leaves room for ten rows of the matrix on a screen that is 800 px high.
      maxLines={3}
      empty={!error && empty}
      aside={frozen.data && <FreezeLine {...frozen.data} />}
    >
      <ActionError error={error} title={t('fleetAttention.loadFailed')} />
    </AttentionList>
  );
}
