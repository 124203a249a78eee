import { useState } from 'react';
import { Button } from '@backstage/ui';
import { Promotion } from '@promotions/backstage-plugin-promotions-common';
import { isRollbackPromotion } from '@promotions/backstage-plugin-promotions-common/pages';
import { useCurrentUser } from '../../data/useCurrentUser';
import { useTexts } from '../../texts/useTexts';
import { canBreakGlass } from '../../model/overrides';
import { snapshotOf } from '../../model/stageSnapshot';
import { InFooter } from '../../ui';
import { WhoList } from '../Decision';
import { DraftDialog, PromotionDraft } from '../PromoteDialog';
import { AbortButton } from '../Requests';
import { ConfirmRequestButton } from './ConfirmRequestButton';
import { DeclineButton } from './DeclineButton';
import { OverrideForm } from './OverrideForm';
import { RequestPartProps } from './props';

/** The decisions on a pending request as a whole. */
export function RequestActions(
  props: RequestPartProps & { promotion: Promotion },
) {
  const t = useTexts();
  const { stage, promotion, names, onChanged } = props;
  const { promote, override, abort } = stage.permissions;
  const [draft, setDraft] = useState<PromotionDraft>();
  const [first, ...others] = promotion.freight;
  const freight = props.freightById.get(first);
  const isRollback = isRollbackPromotion(promotion);
  const needsOverride = promotion.request?.state === 'needsOverride';
  const decides = needsOverride && override;
  const isOwn = useCurrentUser(decides).data?.ref === promotion.requestedBy;
  const overriders = stage.contacts?.override ?? [];
  const startOverride = () =>
    setDraft({
      stage: stage.name,
      freight: first,
      with: others.length > 0 ? others : undefined,
      isRollback,
      breakGlass: true,
      reason: promotion.reason,
      ...snapshotOf(stage),
    });
  const withdraw = abort && (
    <AbortButton
      size="small"
      promotion={promotion}
      names={names}
      isRollback={isRollback}
      onDone={onChanged}
    />
  );
  return (
    <>
      {needsOverride && !override && overriders.length > 0 && (
        <WhoList label={t('request.overriders')} who={overriders} />
      )}
      <InFooter>
        {!decides && withdraw}
        {override && !needsOverride && canBreakGlass(props.decision) && (
          <Button size="small" variant="secondary" onPress={startOverride}>
            {t('panel.breakGlass')}
          </Button>
        )}
        {promote &&
          (promotion.request?.outdatedBy === 'recovery' ||
            promotion.request?.awaitsUpstream) && (
            <ConfirmRequestButton promotion={promotion} onDone={onChanged} />
          )}
      </InFooter>
      {decides && (
        <OverrideForm {...props}>
          {/* One way to say no is enough: the requester withdraws, and others decline. */}
          {isOwn && withdraw ? (
            withdraw
          ) : (
            <DeclineButton
              promotion={promotion}
              names={names}
              onDone={onChanged}
            />
          )}
        </OverrideForm>
      )}
      {draft && freight && (
        <DraftDialog
          pipelineId={props.pipelineId}
          stage={stage}
          freight={freight}
          freightById={props.freightById}
          draft={draft}
          onChange={setDraft}
          onClose={() => setDraft(undefined)}
          onDone={() => {
            setDraft(undefined);
            onChanged();
          }}
        />
      )}
    </>
  );
}
