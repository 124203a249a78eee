import { ButtonLink } from '@backstage/ui';
import { isRollbackPromotion } from '@promotions/backstage-plugin-promotions-common/engine';
import { usePipelineHref } from '../../navigation/usePipelineHref';
import { useRunHref } from '../../navigation/useRunHref';
import { useTexts } from '../../texts/useTexts';
import { Dialog, LoadState } from '../../ui';
import { useMembers } from '../Decision';
import { RequestTitle } from '../Requests';
import { RequestView } from './RequestView';
import { RequestSubject, useRequest } from './useRequest';

/** Shows the request view above a page. */
export function RequestDialog(props: {
  subject: RequestSubject;
  /** Set on pages that do not show the pipeline. */
  linksToPipeline?: boolean;
  /** Called when the page below needs a refresh. */
  onChanged(): void;
  onClose(): void;
}) {
  const t = useTexts();
  const runHref = useRunHref();
  const pipelineHref = usePipelineHref();
  const polled = useRequest(props.subject);
  const { data } = polled;
  const members = useMembers(
    data?.decision,
    new Map(data?.freight.map(it => [it.id, it])),
  );
  const promotion = data?.promotion;
  const links = [
    {
      href: props.linksToPipeline && data && pipelineHref(data.board.pipeline),
      label: t('inbox.show'),
    },
    {
      // The page of a pending promotion shows this view again.
      href: promotion && promotion.phase !== 'Pending' && runHref(promotion.id),
      label: t(
        isRollbackPromotion(promotion)
          ? 'tab.rollback.followRun'
          : 'tab.followRun',
      ),
    },
  ];
  return (
    <Dialog
      title={
        data ? (
          <RequestTitle
            entityRef={data.board.pipeline.entityRef}
            freight={members.map(({ name }) => name).join(', ')}
            stage={data.stage.name}
            promotion={promotion}
          />
        ) : (
          t('request.title')
        )
      }
      width={680}
      isInUrl
      onClose={props.onClose}
      closeLabel={t('dialog.close')}
      aside={links.map(
        ({ href, label }) =>
          href && (
            <ButtonLink key={label} variant="tertiary" href={href}>
              {label}
            </ButtonLink>
          ),
      )}
      actions={null}
    >
      <LoadState of={polled} heights={[48, 120, 120]} />
      {data && (
        <RequestView
          request={data}
          onChanged={() => {
            polled.refresh();
            props.onChanged();
          }}
        />
      )}
    </Dialog>
  );
}
