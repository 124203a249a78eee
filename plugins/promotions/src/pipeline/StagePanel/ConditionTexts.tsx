import { Condition } from '@promotions/backstage-plugin-promotions-common';
import { ENGINE_ACTOR } from '@promotions/backstage-plugin-promotions-common/pages';
import { Texts, useTexts } from '../../texts/useTexts';
import { parseActor } from '../../model/actors';
import { Actor } from '../../ui';

/** These reasons only repeat the status. */
const GENERIC_REASONS = ['AsExpected', 'NotAsExpected', 'Progressing'];

/** Returns the status of a condition in words. A custom status stays as it is. */
export function describeStatus(t: Texts, status: string, reason?: string) {
  const key =
    status === 'Unknown' && reason === 'Progressing' ? reason : status;
  return key === 'True' || key === 'False' || key === 'Progressing'
    ? t(`panel.status.${key}`)
    : status;
}

/** The reason of a condition in words, and its message. */
export function ConditionReason({
  reason = '',
  message,
}: Pick<Condition, 'reason' | 'message'>) {
  const words = GENERIC_REASONS.includes(reason)
    ? ''
    : reason.replace(
        /([a-z])([A-Z])(?=[a-z])/g,
        (_, last, first) => `${last} ${first.toLowerCase()}`,
      );
  const text = [words, message].filter(Boolean).join(': ');
  return text ? <span>{text}</span> : null;
}

/** Names who reported a condition, or the check or step that observed it. */
export function ConditionSource({ source }: { source: string }) {
  const t = useTexts();
  const actor = source.replace(/^api:/, '');
  const name = source.slice(source.indexOf(':') + 1);
  if (actor === ENGINE_ACTOR || parseActor(actor).kind !== 'system') {
    return (
      <>
        {t('panel.source')} <Actor actor={actor} />
      </>
    );
  }
  const isStep = /^(step|promotion|task):/.test(source);
  return <>{t(isStep ? 'panel.byStep' : 'panel.byCheck', { name })}</>;
}
