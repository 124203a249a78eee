import { NotificationSendOptions } from '@backstage/plugin-notifications-node';
import {
  ACTIONS,
  fillIn,
  FINDINGS,
  sentence,
  withoutBackticks,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { OutageFact } from '../../database/outages/outages';
import { withoutTags } from '../notifications/escape';
import { NotificationKind } from '../notifications/kinds';
import { stageLink } from '../notifications/links';

export const OUTAGE_KIND: NotificationKind = 'stage-unhealthy';

/**
 * @param facts - all about one system; the first one supplies the cause
 * @param pipelines - the affected ones
 */
export function outageNotification(
  facts: OutageFact[],
  pipelines: Array<{ id: string; entityRef: string }>,
  recipients: string[],
): NotificationSendOptions {
  const [{ system, message, stage }] = facts;
  const title = sentence(fillIn(FINDINGS.outage.sentence, { system }));
  const stages = facts.flatMap(it =>
    it.stage ? `${it.pipelineId}/${it.stage}` : [],
  );
  const components = count(
    pipelines.map(it => it.entityRef),
    'component',
  );
  // An origin has no stage, so a number of stages would be too low.
  const affected =
    stages.length < facts.length
      ? components
      : `${count(stages, 'stage')} of ${components}`;
  const description = `${sentence(message)} This affects ${affected}. ${
    ACTIONS.fixOutage
  }`;
  return {
    recipients: { type: 'entity', entityRef: recipients },
    payload: {
      title,
      description: withoutTags(withoutBackticks(description)),
      link:
        pipelines.length > 1 ? '/promotions' : stageLink(pipelines[0], stage),
      severity: 'high',
      topic: OUTAGE_KIND,
      scope: `${OUTAGE_KIND}:outage:${system}`,
    },
  };
}

function count(items: string[], noun: string): string {
  const { size } = new Set(items);
  return `${size} ${noun}${size === 1 ? '' : 's'}`;
}
