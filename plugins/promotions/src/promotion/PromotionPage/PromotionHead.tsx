import { Link, Text } from '@backstage/ui';
import { parseEntityRef } from '@backstage/catalog-model';
import { useRouteRef } from '@backstage/frontend-plugin-api';
import {
  EntityDisplayName,
  entityRouteParams,
  entityRouteRef,
} from '@backstage/plugin-catalog-react';
import ArrowBackIcon from '@material-ui/icons/ArrowBack';
import { PromotionDetails } from '@promotions/backstage-plugin-promotions-common';
import { useDocumentTitle } from './useDocumentTitle';
import { RolledBackFreight } from './useRolledBackFreight';
import { useTexts } from '../../texts/useTexts';
import { ENTITY_TAB_PATH } from '../../routes';
import { useVersion } from '../../ui';
import { AbortButton, ReleaseBadge, RequestBadge } from '../Requests';
import styles from './PromotionPage.module.css';

/**
 * Page header with the freight, stage, status and a link back to the entity.
 */
export function PromotionHead(props: {
  promotion: PromotionDetails;
  rolledBack: RolledBackFreight[];
  /** Set while the request view has the state and the actions. */
  isTitleOnly: boolean;
  onChanged(): void;
}) {
  const t = useTexts();
  const version = useVersion();
  const { promotion, rolledBack, isTitleOnly } = props;
  const { pipeline, phase } = promotion;
  const entityRoute = useRouteRef(entityRouteRef);
  const ref = parseEntityRef(pipeline.entityRef);
  const entityHref = entityRoute?.(entityRouteParams(ref));
  const rolledBackFreight = rolledBack.map(item => item.freight);
  const freight = promotion.freightDetails
    .map(item => version(item, item.id, rolledBackFreight))
    .join(', ');
  const isRollback = rolledBack.length > 0;
  const names = { freight, stage: promotion.stage };
  const title = t(isRollback ? 'run.rollback.title' : 'run.title', names);
  useDocumentTitle(`${title} | ${t('nav.label')}`);
  const mayAbort =
    !isTitleOnly &&
    promotion.permissions.abort &&
    (phase === 'Pending' || phase === 'Running') &&
    !promotion.abortRequestedBy;
  return (
    <header className={styles.head}>
      <Link
        href={
          entityHref &&
          `${entityHref}/${ENTITY_TAB_PATH}?pipeline=${encodeURIComponent(
            pipeline.id,
          )}`
        }
        variant="body-small"
        className={styles.back}
      >
        <ArrowBackIcon aria-hidden fontSize="inherit" />{' '}
        {t('run.back', {
          entity: <EntityDisplayName entityRef={ref} hideIcon disableTooltip />,
        })}
      </Link>
      <div className={styles.titleLine}>
        <Text as="h1" variant="title-small" weight="bold">
          {title}
        </Text>
        {!isTitleOnly && (
          <span role="status">
            {promotion.request ? (
              <RequestBadge promotion={promotion} verdict="Waiting" />
            ) : (
              <ReleaseBadge promotion={promotion} isRollback={isRollback} />
            )}
          </span>
        )}
        {isRollback && (
          <Text as="span" variant="body-medium" color="secondary">
            {t('history.backFrom', {
              freight: rolledBack
                .map(item =>
                  version(item.freight, item.id, promotion.freightDetails),
                )
                .join(', '),
            })}
          </Text>
        )}
        {mayAbort && (
          <div className={styles.headActions}>
            <AbortButton
              promotion={promotion}
              names={names}
              isRollback={isRollback}
              onDone={props.onChanged}
            />
          </div>
        )}
      </div>
    </header>
  );
}
