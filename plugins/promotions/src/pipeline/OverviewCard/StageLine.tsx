import { Link } from '@backstage/ui';
import {
  Board,
  BoardStage,
  FreightWithStatus,
} from '@promotions/backstage-plugin-promotions-common';
import {
  promotionSituation,
  runningSituation,
  stageSituation,
} from '@promotions/backstage-plugin-promotions-common/engine';
import { useStatusLabel } from '../../ui/useStatusLabel';
import { useTexts } from '../../texts/useTexts';
import { heldText } from '../../model/heldVersions';
import { memberIds } from '../../model/freightSets';
import { groupStagesByState } from '../board/groups';
import { layoutStages } from '../board/layers';
import { nextOffer } from '../board/nextOffer';
import { lastRollback, rolledBackBy } from '../../model/rollback';
import { queuedVerdict } from '../board/waiting';
import { Hint, StatusBadge, useVersion, VersionSwatch } from '../../ui';
import { DoNotShip } from '../StageGraph/DoNotShip';
import { NextVerdict } from '../StageGraph/NextVerdict';
import { Verdict } from '../../promotion/Decision/Verdict';
import styles from './OverviewCard.module.css';

/** Shows the stages in a row, in promotion order. */
export function StageLine(props: {
  board: Board;
  freightById: ReadonlyMap<string, FreightWithStatus>;
  hrefOf(stage: string): string | undefined;
}) {
  const t = useTexts();
  const version = useVersion();
  const label = useStatusLabel();
  const { board, freightById } = props;
  const byName = new Map(board.stages.map(stage => [stage.name, stage]));
  const ordered = layoutStages(board.stages)
    .columns.flat()
    .flatMap(name => byName.get(name) ?? []);
  const all = board.stages
    .flatMap(({ actual }) => actual?.freight ?? [])
    .map(id => freightById.get(id));
  const namesOf = (ids: string[]) =>
    ids.map(id => version(freightById.get(id), id, all)).join(', ');
  const actualName = ({ actual }: BoardStage) =>
    actual && heldText(actual, id => namesOf([id]));
  const tiles = groupStagesByState(
    ordered,
    stage => `${label(stageSituation(stage))} ${actualName(stage)}`,
  );
  return (
    <ol
      className={styles.stages}
      aria-label={t('card.line', { pipeline: board.pipeline.name })}
    >
      {tiles.map(([stage, ...others]) => {
        const state = runningSituation(stage);
        const running = stage.actual?.freight ?? [];
        const isAboutOther =
          ['deploying', 'deployFailed'].includes(state.name) &&
          state.freight.some(id => !running.includes(id));
        const { next } = nextOffer({ stage, freightById });
        const promotion = promotionSituation(stage);
        const rollback = lastRollback(stage);
        const [queued] = stage.queue;
        const upcoming = queued
          ? {
              ids: queued.freight,
              verdict: <Verdict verdict={queuedVerdict(stage, queued)} />,
            }
          : next &&
            !next.isSecondary && {
              ids: memberIds(next.decision),
              verdict: (
                <NextVerdict
                  stages={board.stages}
                  freightById={freightById}
                  decision={next.decision}
                />
              ),
            };
        return (
          <li key={stage.name} className={styles.stage}>
            <Link
              href={props.hrefOf(stage.name)}
              variant="body-small"
              weight="bold"
            >
              {stage.name}
            </Link>
            {others.length > 0 && (
              <Hint>{t('card.alike', { number: String(others.length) })}</Hint>
            )}
            {stage.actual && (
              <span className={styles.version}>
                {running.map(id => (
                  <VersionSwatch key={id} freight={freightById.get(id)} />
                ))}
                {actualName(stage)}
              </span>
            )}
            <StatusBadge tone={state.tone} plain>
              {label(state)}
              {isAboutOther && `: ${namesOf(state.freight)}`}
            </StatusBadge>
            {running.map(freight => (
              <DoNotShip
                key={freight}
                stage={stage}
                freight={freightById.get(freight)}
                name={namesOf([freight])}
                isCompact
              />
            ))}
            {rollback && (
              <StatusBadge tone="warning" plain>
                {t('rolledBack.done', {
                  freight: namesOf(rolledBackBy(rollback)),
                })}
              </StatusBadge>
            )}
            {promotion && (
              <StatusBadge tone={promotion.tone} plain>
                {label(promotion)}: {namesOf(promotion.freight)}
              </StatusBadge>
            )}
            {upcoming && (
              <span className={styles.next}>
                {t('stageCard.next')}
                <span className={styles.version}>
                  <VersionSwatch freight={freightById.get(upcoming.ids[0])} />
                  {namesOf(upcoming.ids)}
                </span>
                {upcoming.verdict}
              </span>
            )}
            {upcoming &&
              upcoming.ids.map(id => (
                <DoNotShip
                  key={id}
                  stage={stage}
                  freight={freightById.get(id)}
                  name={namesOf([id])}
                  isCompact
                />
              ))}
          </li>
        );
      })}
    </ol>
  );
}
