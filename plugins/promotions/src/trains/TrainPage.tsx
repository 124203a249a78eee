import { useState } from 'react';
import { useParams } from 'react-router-dom';
import ArrowBackIcon from '@material-ui/icons/ArrowBack';
import { useRouteRef } from '@backstage/frontend-plugin-api';
import { EntityDisplayName } from '@backstage/plugin-catalog-react';
import { Container, Link, Text } from '@backstage/ui';
import { Train } from '@promotions/backstage-plugin-promotions-common';
import {
  EnvironmentsContext,
  useEnvironmentTitle,
} from '../data/environmentTitles';
import { useFleetChoices } from '../data/useFleetChoices';
import { useTrain } from '../data/useTrain';
import { useFocusRecovery } from '../navigation/useFocusRecovery';
import { useTabHref } from '../navigation/usePipelineHref';
import { useTrainHref } from '../navigation/useTrainHref';
import { useDocumentTitle } from '../promotion/PromotionPage/useDocumentTitle';
import { trainsRouteRef } from '../routes';
import { useTexts } from '../texts/useTexts';
import {
  Actor,
  Hint,
  LoadState,
  RelativeTime,
  Sentence,
  StaleAlert,
  themeClassName,
} from '../ui';
import { TrainBadges } from './badges';
import { ContinueDialog, MemberTask } from './ContinueDialog';
import { MemberCard } from './MemberCard';
import { TrainActions } from './TrainActions';
import styles from './trains.module.css';

/** The page of one train, with its waves from left to right. */
export function TrainPage() {
  const { id = '' } = useParams();
  const train = useTrain(id);
  const choices = useFleetChoices();
  return (
    <Container className={themeClassName}>
      <LoadState of={train} heights={[72, 200]} />
      <EnvironmentsContext.Provider value={choices.data?.environments}>
        {train.data && (
          <TrainView key={id} train={train.data} refresh={train.refresh} />
        )}
      </EnvironmentsContext.Provider>
    </Container>
  );
}

function TrainView({ train, refresh }: { train: Train; refresh(): void }) {
  const t = useTexts();
  const focusRecovery = useFocusRecovery();
  const [task, setTask] = useState<MemberTask>();
  useDocumentTitle(`${train.title} | ${t('nav.label')}`);
  const waves = [...new Set(train.members.map(it => it.wave))];
  return (
    <div className={styles.page} {...focusRecovery}>
      <StaleAlert />
      <header className={styles.head}>
        <BackLink system={train.system} />
        <div className={styles.titleLine}>
          <Text as="h1" variant="title-small" weight="bold">
            {train.title}
          </Text>
          <TrainBadges train={train} />
          <TrainActions train={train} onTask={setTask} onChanged={refresh} />
        </div>
        <Origin train={train} />
      </header>
      <Summary train={train} />
      <ol className={styles.waves} aria-label={t('train.waves')}>
        {waves.map((wave, index) => (
          <li key={wave} className={styles.wave}>
            <h2>
              {t('train.wave', { number: String(wave) })}
              {index < waves.length - 1 && (
                <span aria-hidden className={styles.connector} />
              )}
            </h2>
            {train.members
              .filter(it => it.wave === wave)
              .map(member => (
                <MemberCard
                  key={member.id}
                  member={member}
                  isUndo={train.undoOf !== undefined}
                  onTask={setTask}
                />
              ))}
          </li>
        ))}
      </ol>
      {train.hiddenMembers > 0 && (
        <Hint>{t('train.hidden', { count: train.hiddenMembers })}</Hint>
      )}
      {task && (
        <ContinueDialog
          {...task}
          trainId={train.id}
          onClose={() => setTask(undefined)}
          onChanged={refresh}
        />
      )}
    </div>
  );
}

function BackLink({ system }: Pick<Train, 'system'>) {
  const t = useTexts();
  const tabHref = useTabHref();
  const listHref = useRouteRef(trainsRouteRef)?.();
  return (
    <Link
      href={system ? tabHref(system) : listHref}
      variant="body-small"
      className={styles.back}
    >
      <ArrowBackIcon aria-hidden fontSize="inherit" />{' '}
      {system
        ? t('run.back', {
            entity: (
              <EntityDisplayName entityRef={system} hideIcon disableTooltip />
            ),
          })
        : t('train.all')}
    </Link>
  );
}

function Origin({ train }: { train: Train }) {
  const t = useTexts();
  const environment = useEnvironmentTitle()(train.environment);
  return (
    <Hint>
      {t(train.undoOf ? 'train.inEnvironment' : 'train.to', { environment })} ·{' '}
      {t('inbox.requestedBy')} <Actor actor={train.requestedBy} />,{' '}
      <RelativeTime at={train.createdAt} />
      {train.reason && `: ${train.reason}`}
    </Hint>
  );
}

function Summary({
  train: { message, state, undoOf, undoneBy },
}: {
  train: Train;
}) {
  const t = useTexts();
  const hrefOf = useTrainHref();
  const related = undoneBy ?? undoOf;
  return (
    <p role="status" className={styles.summary} data-state={state}>
      <Sentence text={message} />{' '}
      {related && (
        <Link href={hrefOf(related)}>
          {t(undoneBy ? 'train.seeUndo' : 'train.seeOriginal')}
        </Link>
      )}
    </p>
  );
}
