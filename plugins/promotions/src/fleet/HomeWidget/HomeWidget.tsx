import { Flex } from '@backstage/ui';
import { useInbox } from '../../promotion/ApprovalsPage/useInbox';
import { useTexts } from '../../texts/useTexts';
import { ActionError, Hint, Loading, StaleAlert } from '../../ui';
import { AttentionList } from '../FleetAttention';
import { entriesOf } from '../FleetAttention/entries';
import {
  NEEDS_ATTENTION,
  useStagesInState,
} from '../FleetAttention/useStagesInState';

/** The user's pending approvals, and the trouble in components they own. */
export function HomeWidget() {
  const t = useTexts();
  const inbox = useInbox();
  const mine = useStagesInState({ mine: true, state: NEEDS_ATTENTION });
  const isIndexing = mine.data?.catchingUp && mine.data.items.length === 0;
  return (
    <Flex direction="column" gap="4">
      <StaleAlert />
      <ActionError
        error={inbox.error ?? mine.error}
        title={t('fleetAttention.loadFailed')}
      />
      {inbox.data && (
        <AttentionList
          level="h3"
          title={t('inbox.title')}
          entries={entriesOf([], inbox.data.items)}
          more={inbox.data.more}
          empty={<Hint>{t('inbox.empty')}</Hint>}
        />
      )}
      {mine.data && !isIndexing && (
        <AttentionList
          level="h3"
          title={t('fleetAttention.mine')}
          entries={entriesOf(mine.data.items, [])}
          more={mine.data.more}
          empty={<Hint>{t('fleetAttention.noneOfMine')}</Hint>}
        />
      )}
      {(inbox.loading || mine.loading || isIndexing) && (
        <Loading heights={[64]} />
      )}
    </Flex>
  );
}
