import { Flex } from '@backstage/ui';
import { useInbox } from '../../promotion/ApprovalsPage/useInbox';
import {
  perFinding,
  StagesInState,
  StateQuery,
  useStagesInState,
} from '../FleetAttention/useStagesInState';
import { useTexts } from '../../texts/useTexts';
import { ActionError, Loading, StaleAlert } from '../../ui';
import { ApprovalGroup, StageGroup } from '../FleetAttention';

const MY_TROUBLE: StateQuery = {
  mine: true,
  state: ['needsAttention', 'invalidDocument'],
};

/** The user's pending approvals, and the trouble in components they own. */
export function HomeWidget() {
  const t = useTexts();
  const inbox = useInbox();
  const trouble = useStagesInState(MY_TROUBLE);
  const { data } = trouble;
  const items: StagesInState['items'] = data
    ? [...perFinding(data), ...data.items.filter(it => !it.stage)]
    : [];
  const isIndexing = data?.catchingUp && data.items.length === 0;
  return (
    <Flex direction="column" gap="4">
      <StaleAlert />
      <ActionError
        error={inbox.error ?? trouble.error}
        title={t('fleetAttention.loadFailed')}
      />
      <ApprovalGroup inbox={inbox} empty={t('inbox.empty')} />
      <StageGroup
        title={t('fleetAttention.mine')}
        tone={items[0]?.finding?.tone ?? 'danger'}
        query={MY_TROUBLE}
        stages={data && !isIndexing ? { ...data, items } : undefined}
        empty={t('fleetAttention.noneOfMine')}
      />
      {(inbox.loading || trouble.loading || isIndexing) && (
        <Loading heights={[64]} />
      )}
    </Flex>
  );
}
