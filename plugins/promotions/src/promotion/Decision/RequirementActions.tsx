import { Button } from '@backstage/ui';
import { useApi } from '@backstage/core-plugin-api';
import {
  Board,
  BoardStage,
  FreightWithStatus,
  Requirement,
} from '@promotions/backstage-plugin-promotions-common';
import { isArtifactWait } from '@promotions/backstage-plugin-promotions-common/pages';
import { promotionsApiRef } from '../../api';
import { useAction } from '../../data/useAction';
import { useTexts } from '../../texts/useTexts';
import { requirementName } from './requirementName';
import { ActionError } from '../../ui';
import styles from './Decision.module.css';

/** Buttons to withdraw the override or the rejection of a requirement, or to end its wait for artifacts. */
export function RequirementActions(props: {
  pipelineId: string;
  stage: BoardStage;
  freight: FreightWithStatus | undefined;
  /** Display name of the freight. */
  name: string;
  requirement: Requirement;
  /** The user's permissions for the whole pipeline. */
  permissions: Board['permissions'];
  onChanged(): void;
}) {
  const t = useTexts();
  const api = useApi(promotionsApiRef);
  const { pipelineId, stage, freight, name, requirement } = props;
  const { override } = requirement;
  if (override && stage.permissions.override) {
    return (
      <UndoButton
        label={t('override.revoke')}
        name={t('override.revokeOf', { name: requirementName(requirement) })}
        failed={t('override.failed')}
        action={() => api.revokeOverride(pipelineId, override.id)}
        onChanged={props.onChanged}
      />
    );
  }
  if (
    freight &&
    isArtifactWait(requirement) &&
    props.permissions.createFreight
  ) {
    return <AllowMissingButton {...props} id={freight.id} />;
  }
  if (requirement.kind !== 'rejected' || !freight) {
    return null;
  }
  // The rejection may belong to another stage of the environment, or to a copy
  // of the freight.
  const rejected: { stage?: string; freight?: string } =
    requirement.details ?? {};
  const lift = (of: string | undefined, id = freight.id) => (
    <UndoButton
      label={t('panel.liftRejection')}
      name={
        of
          ? t('panel.liftRejectionOf', { freight: name, stage: of })
          : t('panel.liftRejectionOfAll', { freight: name })
      }
      failed={t('panel.failed')}
      action={() => api.liftRejection(pipelineId, { stage: of, freight: id })}
      onChanged={props.onChanged}
    />
  );
  if (rejected.freight ?? (rejected.stage && rejected.stage !== stage.name)) {
    const mayLift = rejected.stage
      ? stage.permissions.reject
      : props.permissions.reject;
    return mayLift ? lift(rejected.stage, rejected.freight) : null;
  }
  const { rejections } = freight.status;
  return (
    <>
      {stage.permissions.reject &&
        rejections.some(rejection => rejection.stage === stage.name) &&
        lift(stage.name)}
      {props.permissions.reject &&
        rejections.some(rejection => !rejection.stage) &&
        lift(undefined)}
    </>
  );
}

/** Lets every stage take a version without its missing artifacts. */
export function AllowMissingButton(props: {
  pipelineId: string;
  /** ID and display name of the freight. */
  id: string;
  name: string;
  onChanged(): void;
}) {
  const t = useTexts();
  const api = useApi(promotionsApiRef);
  const { pipelineId, id, name } = props;
  return (
    <UndoButton
      label={t('freight.allowMissing')}
      name={t('freight.allowMissingOf', { freight: name })}
      failed={t('freight.allowMissingFailed')}
      action={() => api.updateFreight(pipelineId, id, { allowMissing: true })}
      onChanged={props.onChanged}
    />
  );
}

/** Button that reverts an action without confirmation. */
export function UndoButton(props: {
  label: string;
  name: string;
  failed: string;
  action(): Promise<unknown>;
  onChanged(): void;
}) {
  const { busy, error, run } = useAction();
  return (
    <div className={styles.undo}>
      <ActionError error={error} title={props.failed} />
      <Button
        size="small"
        variant="secondary"
        aria-label={props.name}
        isPending={busy}
        onPress={async () => {
          await run(props.action);
          props.onChanged();
        }}
      >
        {props.label}
      </Button>
    </div>
  );
}
