import { Flex } from '@backstage/ui';
import { useInbox } from '../../promotion/ApprovalsPage/useInbox';
import {
  StateQuery,
  useStagesInState,
} from '../FleetAttention/useStagesInState';
import { useTexts } from '../../texts/useTexts';
import { FAILED_STATES } from '../MatrixPage/query';
import { ActionError, Loading, StaleAlert } from '../../ui';
import { ApprovalGroup, StageGroup } from '../FleetAttention';

const MY_TROUBLE: StateQuery = {
  mine: true,
  state: [
    'unhealthy',
    ...FAILED_STATES,
    'drifted',
    'rolledBack',
    'invalidDocument',
  ],
};

/** The user's pending approvals, and the trouble in components they own. */
export function HomeWidget() {
  const t = useTexts();
  const inbox = useInbox();
  const trouble = useStagesInState(MY_TROUBLE);
  const { data } = trouble;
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
        tone="danger"
        query={MY_TROUBLE}
        stages={isIndexing ? undefined : data}
        empty={t('fleetAttention.noneOfMine')}
      />
      {(inbox.loading || trouble.loading || isIndexing) && (
        <Loading heights={[64]} />
      )}
    </Flex>
  );
}
