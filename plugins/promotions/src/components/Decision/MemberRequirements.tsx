import { Flex, Text } from '@backstage/ui';
import {
  Decision,
  Freight,
  memberDecisions,
} from '@promotions/backstage-plugin-promotions-common';
import { useVersion } from '../common';
import { RequirementList } from './RequirementList';

/** The requirements of a decision; of a set, under the name of each member. */
export function MemberRequirements(props: {
  decision: Decision;
  known: readonly Freight[];
  asItWas?: boolean;
}) {
  const version = useVersion();
  const { decision, known, asItWas } = props;
  if (!decision.with) {
    return <RequirementList decision={decision} asItWas={asItWas} />;
  }
  return (
    <Flex direction="column">
      {memberDecisions(decision).map(own => {
        const freight = known.find(({ id }) => id === own.freight);
        const name = `${freight?.origin ?? ''} ${version(
          freight,
          own.freight,
        )}`.trim();
        return (
          <div key={own.freight} role="group" aria-label={name}>
            <Text as="p" weight="bold">
              {name}
            </Text>
            <RequirementList decision={own} asItWas={asItWas} />
          </div>
        );
      })}
    </Flex>
  );
}
