import { ReactNode } from 'react';
import { Text } from '@backstage/ui';
import {
  Decision,
  FreightWithStatus,
} from '@promotions/backstage-plugin-promotions-common';
import {
  memberDecisions,
  memberName,
} from '@promotions/backstage-plugin-promotions-common/pages';
import { useVersion } from '../../ui';
import styles from './Decision.module.css';

/** One member of the freight set of a decision. */
export interface Member {
  decision: Decision;
  freight: FreightWithStatus | undefined;
  /** Display name of the freight. */
  name: string;
}

/** Returns the members of a decision, in an order that does not change with it. */
export function useMembers(
  joint: Decision | undefined,
  freightById: ReadonlyMap<string, FreightWithStatus>,
): Member[] {
  const version = useVersion();
  return (joint ? memberDecisions(joint) : [])
    .map(decision => {
      const freight = freightById.get(decision.freight);
      const name =
        freight && joint?.with
          ? memberName(freight)
          : version(freight, decision.freight);
      return { decision, freight, name };
    })
    .sort((a, b) => a.name.localeCompare(b.name));
}

/**
 * Renders the children for each member of a set, with a heading if there are
 * several.
 */
export function EachMember(props: {
  members: Member[];
  children(member: Member): ReactNode;
}) {
  const { members, children } = props;
  if (members.length === 1) {
    return <>{children(members[0])}</>;
  }
  return (
    <>
      {members.map(member => (
        <div
          key={member.decision.freight}
          role="group"
          aria-label={member.name}
          className={styles.member}
        >
          <Text as="h3" variant="body-medium" weight="bold">
            {member.name}
          </Text>
          {children(member)}
        </div>
      ))}
    </>
  );
}
