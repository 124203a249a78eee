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
import {
  releaseLabel,
  releaseOf,
  releaseStatus,
  releaseTone,
} from '../../model/release';
import { ENTITY_TAB_PATH } from '../../routes';
import { StatusBadge, useVersion } from '../../ui';
import {
  ConfirmRequestButton,
  RequestBadge,
  WithdrawButton,
} from '../Requests';
import { AbortButton } from './AbortButton';
import styles from './PromotionPage.module.css';

/**
 * Page header with the freight, stage, status and a link back to the entity.
 */
export function PromotionHead(props: {
  promotion: PromotionDetails;
  rolledBack: RolledBackFreight[];
  onChanged(): void;
}) {
  const t = useTexts();
  const version = useVersion();
  const { promotion, rolledBack } = props;
  const { pipeline, phase } = promotion;
  const state = releaseStatus(releaseOf(promotion, promotion.run).outcome);
  const entityRoute = useRouteRef(entityRouteRef);
  const ref = parseEntityRef(pipeline.entityRef);
  const entityHref = entityRoute?.(entityRouteParams(ref));
  const rolledBackFreight = rolledBack.map(item => item.freight);
  const freight = promotion.freightDetails
    .map(item => version(item, item.id, rolledBackFreight))
    .join(', ');
  const isRollback = rolledBack.length > 0;
  const title = t(isRollback ? 'run.rollback.title' : 'run.title', {
    freight,
    stage: promotion.stage,
  });
  useDocumentTitle(`${title} | ${t('nav.label')}`);
  const mayAbort =
    promotion.permissions.abort &&
    (phase === 'Pending' || phase === 'Running') &&
    !promotion.abortRequestedBy;
  const mayConfirm =
    promotion.permissions.confirm &&
    promotion.request?.outdatedBy === 'recovery';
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
        <span role="status">
          {promotion.request ? (
            <RequestBadge promotion={promotion} verdict="Waiting" />
          ) : (
            <StatusBadge tone={releaseTone(state)}>
              {t(releaseLabel(state, isRollback))}
            </StatusBadge>
          )}
        </span>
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
        {(mayAbort || mayConfirm) && (
          <div className={styles.headActions}>
            {mayConfirm && (
              <ConfirmRequestButton
                promotion={promotion}
                onDone={props.onChanged}
              />
            )}
            {mayAbort && phase === 'Pending' && (
              <WithdrawButton promotion={promotion} onDone={props.onChanged} />
            )}
            {mayAbort && phase === 'Running' && (
              <AbortButton
                promotionId={promotion.id}
                isRollback={isRollback}
                onAborted={props.onChanged}
              />
            )}
          </div>
        )}
      </div>
    </header>
  );
}
