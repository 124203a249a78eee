import { useMemo, useState } from 'react';
import { Button } from '@backstage/ui';
import { useApi } from '@backstage/core-plugin-api';
import {
  Artifact,
  artifactVersion,
  Board,
  FreightWithStatus,
  Rejection,
  repositoryName,
} from '@promotions/backstage-plugin-promotions-common';
import {
  authorAfterBy,
  displayVersion,
  isReleasedIn,
  describeMissingArtifacts,
  listMissingArtifacts,
} from '@promotions/backstage-plugin-promotions-common/pages';
import { promotionsApiRef } from '../../api';
import { useAction } from '../../data/useAction';
import { useActionAnalytics } from '../../data/useActionAnalytics';
import { LiveBoard } from '../board/useBoard';
import { isGenerated } from '../../model/generated';
import { rollbackStateIn } from '../../model/rollback';
import { AllowMissingButton } from '../../promotion/Decision';
import { RetractForm } from '../../promotion/FindingActions';
import { useTexts } from '../../texts/useTexts';
import { freightMarks } from './freightMarks';
import {
  ActionError,
  Actor,
  ReasonForm,
  RelativeTime,
  StatusBadge,
} from '../../ui';
import { CompareDialog } from './CompareDialog';
import { useMarkTexts } from './useMarkTexts';
import styles from './FreightStrip.module.css';

export interface SelectedFreightProps {
  board: Board;
  live: LiveBoard;
  freight: FreightWithStatus;
  onChanged(): void;
  onClear(): void;
}

/** Shows the artifacts, status and actions of the selected freight. */
export function SelectedFreight(props: SelectedFreightProps) {
  const t = useTexts();
  const api = useApi(promotionsApiRef);
  const track = useActionAnalytics();
  const { board, freight } = props;
  const { rejections } = freight.status;
  // List all stages here, because the version's tile names only the furthest
  // one.
  const { progress } = useMarkTexts(freightMarks(freight, board.stages));
  const rejected = rejections.some(({ stage }) => !stage);
  return (
    <div className={styles.chosen}>
      <div className={styles.chosenText} role="status">
        <span>{t('freight.chosen', { freight: displayVersion(freight) })}</span>
        {progress.length > 0 && <span>{progress.join(' · ')}</span>}
        <ul className={styles.chosenArtifacts}>
          {freight.artifacts.map(artifact => (
            <li key={`${artifact.kind} ${artifact.name}`}>
              {artifactLabel(artifact)}{' '}
              <span className={styles.version}>
                {artifactVersion(artifact)}
              </span>
            </li>
          ))}
        </ul>
      </div>
      {freight.withdrawn && (
        <div className={styles.rejection}>
          <StatusBadge tone="warning" plain>
            {!freight.withdrawn.retractedBy && `${t('freight.withdrawn')}: `}
            {freight.withdrawn.reason}{' '}
            <RelativeTime at={freight.withdrawn.at} />
          </StatusBadge>
        </div>
      )}
      <MissingArtifacts {...props} />
      {Object.entries(freight.status.rolledBackFrom ?? {}).map(
        ([stage, { by, at, reason, promotionId }]) => (
          <div key={stage} className={styles.rejection}>
            <StatusBadge tone="warning" plain>
              {t(`freight.${rollbackStateIn(freight, stage)}In`)} {stage}{' '}
              <RolledBackBy by={by} promotionId={promotionId} />,{' '}
              <RelativeTime at={at} />
              {reason && `: ${reason}`}
            </StatusBadge>
          </div>
        ),
      )}
      {rejections.map(rejection => (
        <RejectionLine
          key={rejection.stage ?? ''}
          {...props}
          rejection={rejection}
        />
      ))}
      <div className={styles.chosenActions}>
        <CompareButton {...props} />
        {board.permissions.reject &&
          !rejected &&
          !isGenerated(board.pipeline) && (
            <ReasonForm
              label={t('freight.reject')}
              name={t('freight.rejectOf', { freight: displayVersion(freight) })}
              help={t('freight.rejectHelp')}
              confirm={t('freight.rejectConfirm')}
              required
              destructive
              onSubmit={async reason => {
                await api.rejectFreight(board.pipeline.id, {
                  freight: freight.id,
                  reason: reason ?? '',
                });
                track('reject', { pipelineId: board.pipeline.id });
              }}
              onSettled={props.onChanged}
            />
          )}
        {mayRetract(board, freight) && (
          <RetractForm
            pipelineId={board.pipeline.id}
            freight={freight.id}
            label={t('freight.retract')}
            name={t('freight.retractOf', { freight: displayVersion(freight) })}
            onSettled={props.onChanged}
          />
        )}
        <Button size="small" variant="tertiary" onPress={props.onClear}>
          {t('freight.clear')}
        </Button>
      </div>
    </div>
  );
}

function MissingArtifacts({ board, freight, onChanged }: SelectedFreightProps) {
  const missing = listMissingArtifacts(freight);
  return missing.length === 0 ? null : (
    <div className={styles.rejection}>
      <StatusBadge tone="warning" plain>
        {describeMissingArtifacts(missing)}
      </StatusBadge>
      {board.permissions.createFreight && (
        <AllowMissingButton
          pipelineId={board.pipeline.id}
          id={freight.id}
          name={displayVersion(freight)}
          onChanged={onChanged}
        />
      )}
    </div>
  );
}

function mayRetract(
  { permissions, pipeline, stages }: Board,
  freight: FreightWithStatus,
) {
  const final = stages.filter(it => it.final).map(({ name }) => name);
  return (
    permissions.createFreight &&
    !isGenerated(pipeline) &&
    !freight.withdrawn?.retractedBy &&
    !final.some(name => Object.hasOwn(freight.status.currentlyIn, name)) &&
    !isReleasedIn(final, freight)
  );
}

function CompareButton({ board, live, freight }: SelectedFreightProps) {
  const t = useTexts();
  const [isOpen, setOpen] = useState(false);
  const others = useMemo(
    () =>
      live.freight.filter(
        ({ id, origin }) => id !== freight.id && origin === freight.origin,
      ),
    [live.freight, freight],
  );
  return others.length === 0 ? null : (
    <>
      <Button
        size="small"
        variant="secondary"
        aria-label={t('compare.openOf', { freight: displayVersion(freight) })}
        onPress={() => setOpen(true)}
      >
        {t('compare.open')}
      </Button>
      {isOpen && (
        <CompareDialog
          pipelineId={board.pipeline.id}
          live={live}
          freight={freight}
          others={others}
          onClose={() => setOpen(false)}
        />
      )}
    </>
  );
}

/**
 * Display name of an artifact. Images use the full repository, which is needed
 * to pull them.
 */
function artifactLabel(artifact: Artifact): string {
  switch (artifact.kind) {
    case 'generic':
      return artifact.name;
    case 'image':
      return artifact.repository;
    default:
      return repositoryName(artifact.repository);
  }
}

/** Shows the reason and stage of a rejection, with a button to lift it. */
function RejectionLine(props: SelectedFreightProps & { rejection: Rejection }) {
  const t = useTexts();
  const api = useApi(promotionsApiRef);
  const { busy, error, run } = useAction();
  const { board, freight, rejection } = props;
  const { stage } = rejection;
  const permitted = stage
    ? board.stages.some(
        ({ name, permissions }) => name === stage && permissions.reject,
      )
    : board.permissions.reject;
  const lift = async () => {
    await run(() =>
      api.liftRejection(board.pipeline.id, { stage, freight: freight.id }),
    );
    props.onChanged();
  };
  return (
    <div className={styles.rejection}>
      <StatusBadge tone="warning" plain>
        {stage && `${stage}: `}
        {t('freight.rejectedBy', { reason: rejection.reason })}
      </StatusBadge>
      {permitted && (
        <Button
          size="small"
          variant="secondary"
          isPending={busy}
          aria-label={
            stage
              ? t('panel.liftRejectionOf', {
                  freight: displayVersion(freight),
                  stage,
                })
              : t('panel.liftRejectionOfAll', {
                  freight: displayVersion(freight),
                })
          }
          onPress={lift}
        >
          {t('freight.liftRejection')}
        </Button>
      )}
      <ActionError error={error} title={t('panel.failed')} />
    </div>
  );
}

/** Without a promotion, `by` is a target or the author of a commit. */
function RolledBackBy({
  by,
  promotionId,
}: {
  by: string;
  promotionId: string;
}) {
  const t = useTexts();
  const target = by.match(/^target:(.+)/)?.[1];
  const outside = target
    ? t('freight.outsideOn', { target })
    : t('freight.outsideBy', { author: authorAfterBy(by) });
  return promotionId ? (
    <>
      {t('freight.by')} <Actor actor={by} />
    </>
  ) : (
    <>{outside}</>
  );
}
