import { useEffect, useState } from 'react';
import { ButtonLink } from '@backstage/ui';
import { isRollbackPromotion } from '@promotions/backstage-plugin-promotions-common/pages';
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
  // Once the user's decision has started the promotion, the stage's card has
  // the next step, such as a pull request to merge.
  const [hasDecided, setHasDecided] = useState(false);
  const { onClose, linksToPipeline } = props;
  const isDone =
    hasDecided &&
    !linksToPipeline &&
    data?.hasStarted &&
    data.stepApprovals.length === 0;
  useEffect(() => {
    if (isDone) {
      setHasDecided(false);
      onClose();
    }
  }, [isDone, onClose]);
  const links = [
    {
      href: linksToPipeline && data && pipelineHref(data.board.pipeline),
      label: t('inbox.show'),
    },
    {
      // No link for a pending promotion, because its page shows this same view.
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
      onClose={onClose}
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
            setHasDecided(true);
            polled.refresh();
            props.onChanged();
          }}
        />
      )}
    </Dialog>
  );
}
