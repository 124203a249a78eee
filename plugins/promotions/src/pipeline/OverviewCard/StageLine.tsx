import { Link } from '@backstage/ui';
import {
  Board,
  BoardStage,
  FreightWithStatus,
} from '@promotions/backstage-plugin-promotions-common';
import {
  findingsOf,
  isProblem,
} from '@promotions/backstage-plugin-promotions-common/pages';
import { useFindingLabel } from '../../ui/useFindingTexts';
import { useTexts } from '../../texts/useTexts';
import { heldText } from '../../model/heldVersions';
import { memberIds } from '../../model/freightSets';
import { groupStagesByState } from '../board/groups';
import { findBadgeTone } from '../../model/serving';
import { layoutStages } from '../board/layers';
import { nextOffer } from '../board/nextOffer';
import { rankedRequests } from '../board/requests';
import { queuedVerdict } from '../board/waiting';
import { Hint, StatusBadge, useVersion, VersionSwatch } from '../../ui';
import { DoNotShip, RunningMark } from '../StageGraph/DoNotShip';
import { NextVerdict } from '../StageGraph/NextVerdict';
import { RequestBadge } from '../../promotion/Requests';
import { useLabelWithVersion } from '../StageGraph/Findings';
import styles from './OverviewCard.module.css';

/** Shows the stages in a row, in promotion order. */
export function StageLine(props: {
  board: Board;
  freightById: ReadonlyMap<string, FreightWithStatus>;
  hrefOf(stage: string): string | undefined;
}) {
  const t = useTexts();
  const version = useVersion();
  const label = useFindingLabel();
  const { board, freightById } = props;
  const byName = new Map(board.stages.map(stage => [stage.name, stage]));
  const ordered = layoutStages(board.stages)
    .columns.flat()
    .flatMap(name => byName.get(name) ?? []);
  const all = board.stages
    .flatMap(({ serving }) => serving?.freight ?? [])
    .map(id => freightById.get(id));
  const namesOf = (ids: string[]) =>
    ids.map(id => version(freightById.get(id), id, all)).join(', ');
  const headlineOf = ({ serving }: BoardStage) =>
    serving && heldText(serving, id => namesOf([id]));
  const tiles = groupStagesByState(
    ordered,
    stage =>
      `${label(findingsOf(stage)[0])} ${headlineOf(stage)} ${
        stage.serving?.agreement
      }`,
  );
  return (
    <ol
      className={styles.stages}
      aria-label={t('card.line', { pipeline: board.pipeline.name })}
    >
      {tiles.map(([stage, ...others]) => {
        const running = stage.serving?.freight ?? [];
        const { next } = nextOffer({ stage, freightById });
        const [queued] = rankedRequests(stage);
        const upcoming = queued
          ? {
              ids: queued.freight,
              verdict: (
                <RequestBadge
                  promotion={queued}
                  verdict={queuedVerdict(stage, queued)}
                />
              ),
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
            {stage.serving && (
              <span className={styles.version}>
                {running.map(id => (
                  <VersionSwatch key={id} freight={freightById.get(id)} />
                ))}
                {headlineOf(stage)}
              </span>
            )}
            {stage.serving?.agreement === 'idle' && (
              <Hint>{t('serving.idle')}</Hint>
            )}
            <FindingBadges stage={stage} nameOf={id => namesOf([id])} />
            {running.map(freight => (
              <RunningMark
                key={freight}
                stage={stage}
                freight={freightById.get(freight)}
              />
            ))}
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

/** The first finding, and the others apart from details and ordinary waiting. */
function FindingBadges(props: {
  stage: BoardStage;
  nameOf(freight: string): string;
}) {
  const label = useLabelWithVersion(props);
  return findingsOf(props.stage)
    .filter(
      (it, index) =>
        index === 0 ||
        (!it.detailOf &&
          (it.tone !== 'waiting' || it.needs === 'owners' || isProblem(it))),
    )
    .map((finding, index) => (
      <StatusBadge key={index} tone={findBadgeTone(props.stage, finding)} plain>
        {label(finding)}
      </StatusBadge>
    ));
}
