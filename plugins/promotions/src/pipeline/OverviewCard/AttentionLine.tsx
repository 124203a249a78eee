import { useRouteRef } from '@backstage/frontend-plugin-api';
import { Link } from '@backstage/ui';
import {
  Board,
  Freight,
  InboxItem,
} from '@promotions/backstage-plugin-promotions-common';
import { adviceOf } from '@promotions/backstage-plugin-promotions-common/pages';
import { useFindingSentence } from '../../ui/useFindingTexts';
import { useTexts } from '../../texts/useTexts';
import { findAttention } from '../board/attention';
import { approvalsRouteRef } from '../../routes';
import { Hint, Sentence, StatusBadge, useVersion } from '../../ui';
import { Tone } from '../../model/tones';
import styles from './OverviewCard.module.css';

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
  const nameOf = (id: string) =>
    version(
      props.freightById.get(id) ??
        props.inbox.find(it => it.freight.id === id)?.freight,
      id,
    );
  const stage = 'stage' in attention ? attention.stage : '';
  const { queue = [] } = props.board.stages.find(it => it.name === stage) ?? {};
  const sentenceOf = useFindingSentence({ name: stage, queue }, nameOf);
  const describe = (): [Tone, text: string, advice?: string] => {
    switch (attention.kind) {
      case 'problem': {
        const { finding } = attention;
        return [finding.tone, sentenceOf(finding), adviceOf(finding)];
      }
      case 'broken':
        return ['danger', t('card.needs.broken', { count: attention.errors })];
      case 'none':
        return ['success', t('card.needs.none')];
      default: {
        const freight = nameOf(attention.freight);
        return [
          'waiting',
          t(`card.needs.${attention.kind}`, { stage, freight }),
        ];
      }
    }
  };
  const [tone, text, advice] = describe();

  return (
    <div className={styles.attention}>
      <StatusBadge tone={tone} plain>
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
