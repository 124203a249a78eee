import HistoryIcon from '@material-ui/icons/History';
import {
  behindOf,
  SITUATIONS,
} from '@promotions/backstage-plugin-promotions-common/engine';
import { Inbox } from '../../promotion/ApprovalsPage/useInbox';
import { Polled } from '../../data/usePolling';
import { StateQuery, useStagesInState } from './useStagesInState';
import { useTexts } from '../../texts/useTexts';
import { FAILED_STATES } from '../MatrixPage/query';
import { actualOf, versionsOf } from '../MatrixPage/rows';
import { ActionError, Loading, Section, StatusBadge } from '../../ui';
import { ApprovalGroup } from './ApprovalGroup';
import { FreezeLines } from './FreezeLines';
import { StageGroup } from './StageGroup';
import styles from './FleetAttention.module.css';

const FAILED: StateQuery = { state: FAILED_STATES };
const UNHEALTHY: StateQuery = { state: ['unhealthy'] };
const STALLED: StateQuery = { state: ['stalled'] };
const DRIFTED: StateQuery = { state: ['drifted'] };
const ROLLED_BACK: StateQuery = { state: ['rolledBack'] };
const INVALID: StateQuery = { state: ['invalidDocument'] };
const FROZEN: StateQuery = { state: ['frozen'] };
const FAR_BEHIND: StateQuery = { state: ['farBehind'] };

/** Lists what needs a person in the whole fleet, regardless of the filters. */
export function FleetAttention({ inbox }: { inbox: Polled<Inbox> }) {
  const t = useTexts();
  const failed = useStagesInState(FAILED);
  const unhealthy = useStagesInState(UNHEALTHY);
  const stalled = useStagesInState(STALLED);
  const drifted = useStagesInState(DRIFTED);
  const rolledBack = useStagesInState(ROLLED_BACK);
  const invalid = useStagesInState(INVALID);
  const frozen = useStagesInState(FROZEN);
  const farBehind = useStagesInState(FAR_BEHIND);
  const stages = [
    failed,
    unhealthy,
    stalled,
    drifted,
    rolledBack,
    invalid,
    farBehind,
  ];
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
        <StageGroup
          title={t('fleetAttention.failed')}
          tone="danger"
          query={FAILED}
          stages={failed.data}
        />
        <StageGroup
          title={t('stageStatus.unhealthy')}
          tone="danger"
          query={UNHEALTHY}
          stages={unhealthy.data}
          detailOf={actualOf}
        />
        <StageGroup
          title={t('stageStatus.stalled')}
          tone={SITUATIONS.stalled.tone}
          query={STALLED}
          stages={stalled.data}
          detailOf={stage =>
            versionsOf(stage.incoming) || versionsOf(stage.current)
          }
        />
        {(['changedOutside', 'drifted'] as const).map(name => (
          <StageGroup
            key={name}
            title={t(`stageStatus.${name}`)}
            tone={SITUATIONS[name].tone}
            query={DRIFTED}
            detailOf={actualOf}
            stages={
              drifted.data && {
                ...drifted.data,
                items: drifted.data.items.filter(
                  ({ stage }) =>
                    (stage?.inGit ? 'changedOutside' : 'drifted') === name,
                ),
              }
            }
          />
        ))}
        <StageGroup
          title={t('stageStatus.rolledBack')}
          tone={SITUATIONS.rolledBack.tone}
          query={ROLLED_BACK}
          stages={rolledBack.data}
          detailOf={stage =>
            stage.rolledBackFrom
              ? t('fleetAttention.rolledBackFrom', {
                  from: stage.rolledBackFrom,
                  freight: actualOf(stage),
                })
              : actualOf(stage)
          }
        />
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
