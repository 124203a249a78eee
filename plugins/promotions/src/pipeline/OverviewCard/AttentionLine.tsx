import { useRouteRef } from '@backstage/frontend-plugin-api';
import { Link } from '@backstage/ui';
import {
  Board,
  Freight,
  InboxItem,
} from '@promotions/backstage-plugin-promotions-common';
import { adviceOf } from '@promotions/backstage-plugin-promotions-common/engine';
import { useFindingSentence } from '../../ui/useFindingTexts';
import { useTexts } from '../../texts/useTexts';
import { Attention, findAttention } from '../board/attention';
import { approvalsRouteRef } from '../../routes';
import { Hint, Sentence, StatusBadge, useVersion } from '../../ui';
import styles from './OverviewCard.module.css';

const TONES = {
  broken: 'danger',
  problem: 'danger',
  approve: 'waiting',
  promote: 'waiting',
  none: 'success',
} as const;

/** Shows the most urgent item that needs attention. */
export function AttentionLine(props: {
  board: Board;
  freightById: ReadonlyMap<string, Freight>;
  /** The user's pending approvals across all pipelines. */
  inbox: InboxItem[];
  hrefOf(stage: string): string | undefined;
}) {
  const t = useTexts();
  const approvalsRoute = useRouteRef(approvalsRouteRef);
  const attention = findAttention(props.board, props.inbox);
  const version = useVersion();
  const nameOf = (id: string) => version(props.freightById.get(id), id);
  const problem = attention.kind === 'problem' ? attention : undefined;
  const sentenceOf = useFindingSentence({ name: problem?.stage ?? '' }, nameOf);
  const other = useAttentionText(attention, props.freightById, props.inbox);
  const text = problem ? sentenceOf(problem.finding) : other;
  const advice = problem && adviceOf(problem.finding);

  return (
    <div className={styles.attention}>
      <StatusBadge tone={problem?.finding.tone ?? TONES[attention.kind]} plain>
        <span className={styles.needs} title={text}>
          {text}
        </span>
      </StatusBadge>
      {advice && (
        <Hint>
          <Sentence text={advice} />
        </Hint>
      )}
      {attention.kind === 'approve' && (
        <Link href={approvalsRoute?.()} variant="body-small">
          {t('card.openApprovals')}
        </Link>
      )}
      {attention.kind !== 'approve' && 'stage' in attention && (
        <Link href={props.hrefOf(attention.stage)} variant="body-small">
          {t('release.openStage', { stage: attention.stage })}
        </Link>
      )}
    </div>
  );
}

function useAttentionText(
  attention: Attention,
  freightById: ReadonlyMap<string, Freight>,
  inbox: InboxItem[],
): string {
  const t = useTexts();
  const version = useVersion();
  switch (attention.kind) {
    case 'broken':
      return t('card.needs.broken', { count: attention.errors });
    case 'approve': {
      const inboxItem = inbox.find(
        ({ freight }) => freight.id === attention.freight,
      );
      return t('card.needs.approve', {
        stage: attention.stage,
        freight: version(inboxItem?.freight, attention.freight),
      });
    }
    case 'promote':
      return t('card.needs.promote', {
        stage: attention.stage,
        freight: version(freightById.get(attention.freight), attention.freight),
      });
    default:
      return t('card.needs.none');
  }
}
