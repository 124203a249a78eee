import { RootCause } from '@promotions/backstage-plugin-promotions-common/pages';
import { useActionAnalytics } from '../../data/useActionAnalytics';
import { useTabState } from '../../navigation/useTabState';
import { useTexts } from '../../texts/useTexts';
import { Sentence } from '../../ui';
import styles from './RootCauses.module.css';
import { StagePanelView } from '../StagePanel/views';

/** The tab of the panel that explains each kind of cause. */
const VIEWS: Record<RootCause['kind'], StagePanelView> = {
  unhealthy: 'conditions',
  failed: 'now',
  rolledBack: 'history',
  blocked: 'why',
  paused: 'now',
  notPromoted: 'why',
  inProgress: 'now',
};

function labelOf({ kind, finding }: RootCause) {
  if (finding.kind === 'versionNotDeployed') {
    return 'notDeployed';
  }
  return finding.kind === 'versionPassedOver' ? 'passedOver' : kind;
}

/**
 * Returns the text beside a stage's link, which already shows the status. _In
 * progress_ alone does not say what is happening, so that status falls back to
 * the finding's title.
 */
function messageOf({ kind, finding }: RootCause): string {
  return finding.cause.message ?? (kind === 'inProgress' ? finding.title : '');
}

/** Lists the stages where a version is stuck. Each opens that stage's panel. */
export function RootCauses(props: {
  pipelineId: string;
  causes: RootCause[];
  /** Optional. Defaults to listing all causes. */
  limit?: number;
}) {
  const t = useTexts();
  const track = useActionAnalytics();
  const [, change] = useTabState();
  const { pipelineId, causes, limit = causes.length } = props;
  const open = ({ stage, kind, finding }: RootCause) => {
    const condition = finding.cause.conditions?.at(0);
    change({ stage, view: VIEWS[kind], condition: condition?.type });
    track('follow-why-not', { pipelineId, stage });
  };
  return (
    <ul className={styles.causes} aria-label={t('rootCause.heading')}>
      {causes.slice(0, limit).map(cause => (
        <li key={cause.stage}>
          <button type="button" onClick={() => open(cause)}>
            {t(`rootCause.${labelOf(cause)}`, { stage: cause.stage })}
          </button>
          {cause.via.length > 0 && (
            <> {t('rootCause.via', { stages: cause.via.join(', ') })}</>
          )}
          {messageOf(cause) && (
            <span className={styles.message} title={messageOf(cause)}>
              <Sentence text={messageOf(cause)} />
            </span>
          )}
        </li>
      ))}
      {causes.length > limit && (
        <li>{t('rootCause.more', { count: causes.length - limit })}</li>
      )}
    </ul>
  );
}
