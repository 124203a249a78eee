import { ReactNode } from 'react';
import { Text } from '@backstage/ui';
import {
  Decision,
  FreightWithStatus,
} from '@promotions/backstage-plugin-promotions-common';
import { useTexts } from '../../hooks/useTexts';
import { Hint } from '../common';
import styles from './StagePanel.module.css';

/** One of the versions that the panel is about. */
export interface Member {
  decision: Decision;
  freight: FreightWithStatus | undefined;
  /** What to call the freight. */
  name: string;
}

/** The same for each member of a set, under its name. A single version needs none. */
export function EachMember(props: {
  members: Member[];
  children(member: Member): ReactNode;
}) {
  const t = useTexts();
  const { members, children } = props;
  if (members.length === 1) {
    return <>{children(members[0])}</>;
  }
  return (
    <>
      <Hint>{t('panel.together')}</Hint>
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
