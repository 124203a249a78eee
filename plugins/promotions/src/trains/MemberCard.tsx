import { Box, Button, Link } from '@backstage/ui';
import { TrainMember } from '@promotions/backstage-plugin-promotions-common';
import { useComponentName } from '../data/useComponentName';
import { usePipelineHref } from '../navigation/usePipelineHref';
import { useRunHref } from '../navigation/useRunHref';
import { useTexts } from '../texts/useTexts';
import { Fold, Sentence } from '../ui';
import { MemberBadge, toneOfMember } from './badges';
import { MemberTask } from './ContinueDialog';
import { MemberChanges } from './MemberChanges';
import { useRowName } from './planColumns';
import { VersionChange } from './versions';
import styles from './trains.module.css';

const UNSTARTED: Array<TrainMember['state']> = [
  'waiting',
  'needsApproval',
  'ready',
];

/** One member of a train: its versions, its state and what it waits for. */
export function MemberCard({
  member,
  isUndo,
  onTask,
}: {
  member: TrainMember;
  isUndo: boolean;
  onTask(task: MemberTask): void;
}) {
  const t = useTexts();
  const { pipeline, stage, message, promotionId, pullRequest, state } = member;
  const name = useRowName()(member);
  const pipelineHref = usePipelineHref();
  const runHref = useRunHref();
  const actions = member.actions.filter(it => it !== 'approve');
  const isQuiet = UNSTARTED.includes(state) || state === 'running';
  return (
    <Box
      as="article"
      bg="neutral"
      aria-label={name}
      className={styles.member}
      data-tone={toneOfMember(member)}
    >
      <div className={styles.memberHead}>
        <h3>
          <Link
            href={pipelineHref(pipeline, { stage })}
            standalone
            weight="bold"
            variant="body-large"
          >
            {useComponentName()(pipeline)}
          </Link>{' '}
          <small>{stage}</small>
        </h3>
        <MemberBadge member={member} isUndo={isUndo} />
      </div>
      <VersionChange {...member} />
      {message && (
        <p className={styles.message} data-tone={toneOfMember(member)}>
          <Sentence text={message} hasShortTimes />
        </p>
      )}
      {member.freight.length > 0 && (
        <Fold title={t('train.changes')}>
          <MemberChanges
            member={member}
            hasStarted={!UNSTARTED.includes(state)}
          />
        </Fold>
      )}
      <div className={styles.memberFoot}>
        {promotionId && (
          <Link
            href={runHref(promotionId)}
            variant="body-small"
            aria-label={t('train.promotionOf', { name })}
          >
            {t('train.promotion')}
          </Link>
        )}
        {pullRequest && (
          <Link href={pullRequest} target="_blank" variant="body-small">
            {t('train.pullRequest')}
          </Link>
        )}
        <span className={styles.memberActions}>
          {actions.map(action => (
            <Button
              key={action}
              size="small"
              variant={isQuiet ? 'tertiary' : 'secondary'}
              aria-label={t('train.action.of', {
                action: t(`train.action.${action}`),
                name,
              })}
              onPress={() => onTask({ action, members: [member] })}
            >
              {t(`train.action.${action}`)}
            </Button>
          ))}
        </span>
      </div>
    </Box>
  );
}
