import { useApi } from '@backstage/core-plugin-api';
import { ButtonIcon, Menu, MenuItem, MenuTrigger } from '@backstage/ui';
import MoreHorizIcon from '@material-ui/icons/MoreHoriz';
import {
  findingsOf,
  wayBack,
} from '@promotions/backstage-plugin-promotions-common/pages';
import { promotionsApiRef } from '../../api';
import { Action } from '../../data/useAction';
import { useActionDraft, useMayRollBack } from '../../promotion/FindingActions';
import { useTexts } from '../../texts/useTexts';
import { automationActions } from '../../model/automationActions';
import { buttonActions } from '../../model/findings';
import { memberIds } from '../../model/freightSets';
import { findLeaving } from '../../model/serving';
import { menuClassName } from '../../ui';
import { promotionDraft } from '../../promotion/PromoteDialog';
import { hasIncident } from '../board/incident';
import { nextOffer } from '../board/nextOffer';
import { CardPartProps } from './props';
import styles from './StageCard.module.css';

/** Menu with the less frequent actions of a stage. */
export function StageMenu(props: CardPartProps & { action: Action }) {
  const t = useTexts();
  const api = useApi(promotionsApiRef);
  const { stage, board, action } = props;
  const draftOf = useActionDraft(stage, props.nameOf);
  const { pause, resume } = automationActions(stage);
  const rollback = useMayRollBack(stage) && wayBack(stage);
  const leaving = rollback ? findLeaving(stage, memberIds(rollback)) : [];
  const verifyAgain =
    stage.permissions.promote &&
    stage.rerunnable?.includes('verification') &&
    stage.run;
  const { next } =
    hasIncident(stage) && !props.selected
      ? nextOffer({ stage, freightById: props.live.freightById })
      : {};
  // During an incident, the card shows only the first action, so the menu
  // offers these others.
  const further = buttonActions(stage).flatMap(it =>
    hasIncident(stage) &&
    stage.permissions.promote &&
    !it.isFirst &&
    (it.button === 'keep' || it.button === 'restore' || it.button === 'again')
      ? { ...it, button: it.button }
      : [],
  );
  // If no policy promotes automatically, lifting the hold only clears the
  // finding of an automatic rollback, so the item is labeled Dismiss instead of
  // Resume.
  const isPaused = findingsOf(stage).some(it => it.kind === 'paused');
  // Omit the menu if it could only open the details, which the stage's name
  // does too.
  if (
    !rollback &&
    !next &&
    !verifyAgain &&
    further.length + pause.length + resume.length === 0
  ) {
    return null;
  }
  const run = async (request: () => Promise<unknown>) => {
    await action.run(request);
    props.onChanged();
  };
  const changeHolds = (method: 'setHold' | 'liftHold', origins: string[]) =>
    run(async () => {
      for (const origin of origins) {
        await api[method](board.pipeline.id, { stage: stage.name, origin });
      }
    });
  return (
    <MenuTrigger>
      <ButtonIcon
        size="small"
        variant="tertiary"
        className={styles.headAction}
        aria-label={t('stageCard.menuOf', { stage: stage.name })}
        icon={<MoreHorizIcon aria-hidden fontSize="inherit" />}
      />
      <Menu placement="bottom end" className={menuClassName}>
        {rollback && (
          <MenuItem
            onAction={() =>
              props.onDraft(
                draftOf({ kind: 'rollBack', freight: memberIds(rollback) }),
              )
            }
          >
            {leaving.length > 0
              ? t('action.rollbackFrom', {
                  freight: leaving.map(props.nameOf).join(', '),
                })
              : t('action.rollback', {
                  freight: memberIds(rollback).map(props.nameOf).join(', '),
                })}
          </MenuItem>
        )}
        {further.map(it => (
          <MenuItem key={it.kind} onAction={() => props.onDraft(draftOf(it))}>
            {t(`action.${it.button}`, {
              freight: it.freight.map(props.nameOf).join(', '),
            })}
          </MenuItem>
        ))}
        {next?.action && (
          <MenuItem
            onAction={() =>
              props.onDraft(promotionDraft(stage, next.decision.freight))
            }
          >
            {t(`action.${next.action}`, {
              freight: memberIds(next.decision).map(props.nameOf).join(', '),
            })}
          </MenuItem>
        )}
        {verifyAgain && (
          <MenuItem
            onAction={() =>
              run(() => api.rerun(verifyAgain.id, { phase: 'verification' }))
            }
          >
            {t('stageCard.verifyAgain')}
          </MenuItem>
        )}
        {pause.length > 0 && (
          <MenuItem onAction={() => changeHolds('setHold', pause)}>
            {t('stageCard.pause')}
          </MenuItem>
        )}
        {resume.length > 0 && (
          <MenuItem onAction={() => changeHolds('liftHold', resume)}>
            {t(isPaused ? 'stageCard.resume' : 'stageCard.dismiss')}
          </MenuItem>
        )}
        <MenuItem onAction={() => props.onOpen(stage.name, 'now')}>
          {t('graph.details')}
        </MenuItem>
      </Menu>
    </MenuTrigger>
  );
}
