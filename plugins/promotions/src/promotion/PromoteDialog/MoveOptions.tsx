import { Alert, Checkbox } from '@backstage/ui';
import { replacedVersion } from '@promotions/backstage-plugin-promotions-common/pages';
import { isOlder } from '../../model/artifactChanges';
import { useTexts } from '../../texts/useTexts';
import { Hint, useVersion } from '../../ui';
import { DraftMove, MoveChoice, rollsBack } from './draftMove';
import { EarlierVersions } from './EarlierVersions';
import { hasNothingToSubmit, PromoteDialogState } from './promoteDialogState';
import { DraftDialogProps } from './props';

interface MoveOptionsProps extends DraftDialogProps {
  move: DraftMove;
  state: PromoteDialogState;
  busy: boolean;
  onChoice(choice: MoveChoice | undefined): void;
  onFreight(id: string): void;
}

/** Warns that the version is older, unless the title says so by naming a rollback. */
export function OlderVersionNotice({
  stage,
  freight,
  freightById,
  move,
}: DraftDialogProps & { move: DraftMove }) {
  const t = useTexts();
  const version = useVersion();
  const running = replacedVersion(stage.serving?.given, freight, [
    ...freightById.values(),
  ]);
  const newer = running && isOlder(freight, running) ? running : move.newer[0];
  if (!newer || rollsBack(move) || move.kind === 'keep') {
    return null;
  }
  const current = version(newer, newer.id, [freight]);
  return (
    <Alert
      status="warning"
      icon
      title={t('dialog.olderNotice', { stage: stage.name, current })}
    />
  );
}

/** Lets the user choose whether going to an older version is a rollback. */
export function MoveOptions(props: MoveOptionsProps) {
  const t = useTexts();
  const { move, stage } = props;
  const checkbox = (choice: MoveChoice, label: string) => (
    <Checkbox
      isSelected={move.kind === choice}
      isDisabled={props.busy}
      onChange={isSelected => props.onChoice(isSelected ? choice : undefined)}
    >
      {label}
    </Checkbox>
  );
  switch (move.kind) {
    case 'chosenRollback':
      return checkbox('chosenRollback', t('dialog.asRollback'));
    case 'downgrade':
      return hasNothingToSubmit(props.state)
        ? null
        : checkbox('chosenRollback', t('dialog.asRollback'));
    case 'rollback':
    case 'onlyDeploy':
      return (
        <>
          {!props.with?.length && <EarlierVersions {...props} />}
          {checkbox('onlyDeploy', t('dialog.onlyDeploy'))}
          {move.kind === 'onlyDeploy' && (
            <Hint>{t('dialog.marksNothing', { stage: stage.name })}</Hint>
          )}
        </>
      );
    default:
      return null;
  }
}
