import { Requirement } from '@promotions/backstage-plugin-promotions-common';
import { isOpen } from '@promotions/backstage-plugin-promotions-common/pages';
import { useTexts } from '../../texts/useTexts';
import { Fold } from '../../ui';
import { isListed } from './checklist';
import { RequirementList, RequirementListProps } from './RequirementList';

/** Lists unmet requirements and approvals first, and collapses the others. */
export function OpenRequirements(props: RequirementListProps) {
  const t = useTexts();
  const { decision } = props;
  const all = decision.requirements.filter(isListed);
  const shown = [
    ...all.filter(({ status }) => status === 'Unmet'),
    ...all.filter(({ status }) => status === 'Waiting'),
    // An approver can decide early, and withdraw a decision later.
    ...all.filter(it => it.kind === 'approval' && !isOpen(it)),
  ];
  const others = all.filter(it => !shown.includes(it));
  const list = (requirements: Requirement[]) => (
    <RequirementList {...props} decision={{ ...decision, requirements }} />
  );
  return shown.length === 0 ? (
    list(others)
  ) : (
    <>
      {list(shown)}
      {others.length > 0 && (
        <Fold title={t('panel.others', { count: others.length })}>
          {list(others)}
        </Fold>
      )}
    </>
  );
}
