import HistoryIcon from '@material-ui/icons/History';
import { behindOf } from '@promotions/backstage-plugin-promotions-common/engine';
import { Inbox } from '../../promotion/ApprovalsPage/useInbox';
import { Polled } from '../../data/usePolling';
import { StateQuery, useStagesInState } from './useStagesInState';
import { useTexts } from '../../texts/useTexts';
import { ActionError, Loading, Section, StatusBadge } from '../../ui';
import { ApprovalGroup } from './ApprovalGroup';
import { FreezeLines } from './FreezeLines';
import { StageGroup } from './StageGroup';
import { FindingGroups } from './FindingGroups';
import styles from './FleetAttention.module.css';

const ATTENTION: StateQuery = { state: ['needsAttention'] };
const INVALID: StateQuery = { state: ['invalidDocument'] };
const FROZEN: StateQuery = { state: ['frozen'] };
const FAR_BEHIND: StateQuery = { state: ['farBehind'] };

/** Lists what needs a person in the whole fleet, regardless of the filters. */
export function FleetAttention({ inbox }: { inbox: Polled<Inbox> }) {
  const t = useTexts();
  const attention = useStagesInState(ATTENTION);
  const invalid = useStagesInState(INVALID);
  const frozen = useStagesInState(FROZEN);
  const farBehind = useStagesInState(FAR_BEHIND);
  const stages = [attention, invalid, farBehind];
  const all = [...stages, inbox];
  const error = [...all, frozen].find(list => list.error)?.error;
  const isEmpty = all.every(({ data }) => !data?.items.length);
  const isIncomplete =
    all.some(({ loading }) => loading) ||
    stages.some(({ data }) => data?.catchingUp);
  return (
    <Section title={t('fleetAttention.title')}>
      <ActionError error={error} title={t('fleetAttention.loadFailed')} />
      {isEmpty && isIncomplete && !error && <Loading heights={[88]} />}
      {isEmpty && !isIncomplete && !error && (
        <StatusBadge plain tone="success">
          {t('fleetAttention.none')}
        </StatusBadge>
      )}
      <div className={styles.groups}>
        {attention.data && <FindingGroups stages={attention.data} />}
        <StageGroup
          title={t('matrix.states.invalidDocument')}
          tone="danger"
          query={INVALID}
          stages={invalid.data}
        />
        <ApprovalGroup inbox={inbox} />
        <StageGroup
          title={t('fleetAttention.farBehind')}
          tone="warning"
          icon={<HistoryIcon fontSize="inherit" />}
          query={FAR_BEHIND}
          stages={farBehind.data}
          detailOf={stage =>
            t('fleetAttention.versionsBehind', {
              number: String(behindOf(stage)),
            })
          }
        />
      </div>
      {frozen.data && <FreezeLines {...frozen.data} />}
    </Section>
  );
}
