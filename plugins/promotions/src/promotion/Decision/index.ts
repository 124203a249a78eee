export { EarlyApprovals } from './ApprovalDetails';
export { DecisionTimes } from './DecisionTimes';
export { EachMember, useMembers, type Member } from './EachMember';
export { OpenRequirements } from './OpenRequirements';
export { PlanChanges } from './PlanChanges';
export {
  AllowMissingButton,
  RequirementActions,
  UndoButton,
} from './RequirementActions';
export { RequirementList } from './RequirementList';
export { WhoList } from './WhoList';
export { MemberRequirements } from './MemberRequirements';
export { DecisionWarnings } from './DecisionWarnings';
export { Verdict } from './Verdict';
export { SupersededPromotion } from './SupersededPromotion';
