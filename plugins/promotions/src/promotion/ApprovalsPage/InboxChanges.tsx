import { Text } from '@backstage/ui';
import { InboxItem } from '@promotions/backstage-plugin-promotions-common';
import {
  isStepApprovalId,
  memberName,
} from '@promotions/backstage-plugin-promotions-common/engine';
import { useTexts } from '../../texts/useTexts';
import { FilesFold, VersionChanges } from '../Changes';
import { Hint } from '../../ui';
import rules from '../../ui/rules.module.css';

/** Shows the changes of the freight under review and of the rest of its set. */
export function InboxChanges({ item }: { item: InboxItem }) {
  const t = useTexts();
  const { pipeline, stage, freight, promotion } = item;
  const where = { pipelineId: pipeline.id, stage };
  const others =
    item.with?.map(member => member.freight.id) ??
    // Older backends list the other members only here.
    promotion?.freight.filter(id => id !== freight.id) ??
    [];
  return (
    <>
      <VersionChanges
        {...where}
        freight={freight}
        replaces={item.unchanged ? freight : item.replaces}
        replacesValue={item.replacesValue}
      />
      {item.with?.map(({ freight: other, replaces, unchanged }) => {
        const title = t('inbox.shipsWith', { freight: memberName(other) });
        return (
          <div
            key={other.id}
            role="group"
            aria-label={title}
            className={rules.card}
          >
            <Text as="h4" variant="body-medium" weight="bold">
              {title}
            </Text>
            <VersionChanges
              {...where}
              freight={other}
              replaces={unchanged ? other : replaces}
            />
          </div>
        );
      })}
      {others.length > 0 && (
        <Hint>
          {t('dialog.togetherHint')}{' '}
          {t(
            item.gates.some(isStepApprovalId)
              ? 'approvals.ofSet'
              : 'approvals.ofMember',
          )}
        </Hint>
      )}
      <FilesFold
        // The set selected by a policy changes when a newer member arrives.
        key={others.join()}
        {...where}
        freight={freight.id}
        with={others.length > 0 ? others : undefined}
      />
    </>
  );
}
