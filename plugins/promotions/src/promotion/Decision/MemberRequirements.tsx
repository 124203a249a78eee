import { Flex, Text } from '@backstage/ui';
import {
  Decision,
  Freight,
} from '@promotions/backstage-plugin-promotions-common';
import { memberDecisions } from '@promotions/backstage-plugin-promotions-common/pages';
import { useVersion } from '../../ui';
import { RequirementList } from './RequirementList';

/** Lists the requirements of a decision, grouped by member for a set. */
export function MemberRequirements(props: {
  decision: Decision;
  knownFreight: readonly Freight[];
  historical?: boolean;
}) {
  const version = useVersion();
  const { decision, knownFreight, historical } = props;
  if (!decision.with) {
    return <RequirementList decision={decision} historical={historical} />;
  }
  return (
    <Flex direction="column">
      {memberDecisions(decision).map(own => {
        const freight = knownFreight.find(({ id }) => id === own.freight);
        const name = `${freight?.origin ?? ''} ${version(
          freight,
          own.freight,
        )}`.trim();
        return (
          <div key={own.freight} role="group" aria-label={name}>
            <Text as="p" weight="bold">
              {name}
            </Text>
            <RequirementList decision={own} historical={historical} />
          </div>
        );
      })}
    </Flex>
  );
}
