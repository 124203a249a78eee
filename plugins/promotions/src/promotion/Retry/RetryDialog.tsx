import { Button, Flex, Text } from '@backstage/ui';
import {
  Decision,
  Freight,
  RetryStart,
} from '@promotions/backstage-plugin-promotions-common';
import { memberDecisions } from '@promotions/backstage-plugin-promotions-common/pages';
import { useTexts } from '../../texts/useTexts';
import {
  needsConfirmation,
  withOpenRequirements,
} from '../../model/freightSets';
import { ActionError, Dialog, Hint, useVersion } from '../../ui';
import { DecisionWarnings, MemberRequirements } from '../Decision';
import { WaitingRequirements } from '../PromoteDialog/WaitingRequirements';
import { useStartText } from './useStartText';

/** Shows where a retry starts, with its warnings and unmet requirements. */
export function RetryDialog(props: {
  title: string;
  action: string;
  decision: Decision;
  /** Present if the retry requests an override. */
  overriders: string[] | undefined;
  start: RetryStart | undefined;
  knownFreight: readonly Freight[];
  busy: boolean;
  error: Error | undefined;
  onSubmit(): void;
  onClose(): void;
}) {
  const t = useTexts();
  const version = useVersion();
  const startText = useStartText();
  const { decision, overriders, knownFreight, busy, onClose } = props;
  const isBlocked = decision.verdict === 'Blocked' && !overriders;
  const isReady = decision.verdict === 'Eligible';
  const nameOf = (id: string) =>
    version(
      knownFreight.find(freight => freight.id === id),
      id,
    );
  return (
    <Dialog
      title={props.title}
      width={560}
      busy={busy}
      onClose={onClose}
      closeLabel={t(isBlocked ? 'retry.close' : 'retry.cancel')}
      actions={
        !isBlocked && (
          <Button isPending={busy} onPress={props.onSubmit}>
            {isReady && needsConfirmation(decision)
              ? t('retry.anyway')
              : props.action}
          </Button>
        )
      }
    >
      <Flex direction="column">
        <DecisionWarnings
          decisions={memberDecisions(decision)}
          nameOf={nameOf}
        />
        {!isReady && !isBlocked && (
          <WaitingRequirements decision={decision} overriders={overriders} />
        )}
        {isBlocked && (
          <>
            <Text as="p">{t('retry.blockedHelp')}</Text>
            <MemberRequirements
              decision={withOpenRequirements(decision)}
              knownFreight={knownFreight}
            />
          </>
        )}
        {props.start && <Hint>{startText(props.start)}</Hint>}
        <ActionError error={props.error} title={t('retry.failed')} />
      </Flex>
    </Dialog>
  );
}
