import { parseEntityRef } from '@backstage/catalog-model';
import { Text } from '@backstage/ui';
import { InboxItem } from '@promotions/backstage-plugin-promotions-common';
import { useTexts } from '../../texts/useTexts';
import { Hint } from '../../ui';
import {
  RequestBadge,
  Requester,
  RequestTitle,
  ReviewButton,
} from '../Requests';
import { useInboxItem } from './useInboxItem';
import shared from '../../ui/shared.module.css';
import styles from './ApprovalsPage.module.css';

/** One pending approval or override, with a link to its request view. */
export function InboxRow({ item }: { item: InboxItem }) {
  const t = useTexts();
  const { pipeline, stage, promotion } = item;
  const { version, review, train } = useInboxItem(item);
  // Most entities have a single pipeline with the same name as the entity.
  const hasEntityName =
    parseEntityRef(pipeline.entityRef).name === pipeline.name;
  return (
    <li className={styles.row}>
      <div className={styles.text}>
        <div className={shared.row}>
          <Text as="h3" variant="body-medium" weight="bold">
            {train ? (
              train.title
            ) : (
              <RequestTitle
                entityRef={pipeline.entityRef}
                freight={version}
                stage={stage}
                promotion={promotion}
              />
            )}
          </Text>
          <RequestBadge promotion={promotion} verdict={item.decision.verdict} />
        </div>
        <Hint>
          {train && `${t('train.train')} · `}
          {!train && !hasEntityName && `${pipeline.title ?? pipeline.name} · `}
          {promotion ? (
            <Requester promotion={promotion} />
          ) : (
            t('inbox.byPolicy')
          )}
        </Hint>
      </div>
      <ReviewButton {...review} variant="secondary" />
    </li>
  );
}
