import { EntityRefLink } from '@backstage/plugin-catalog-react';
import { useDisplayName } from '../data/useDisplayName';
import { useTexts } from '../texts/useTexts';
import { parseActor } from '../model/actors';
import { permissionText } from './permissionText';

export interface ActorProps {
  actor: string;
  /** Omits the link, for long lists and for controls. */
  plain?: boolean;
}

/** Shows an actor. Users and groups link to their entity pages. */
export function Actor(props: ActorProps) {
  const t = useTexts();
  const displayName = useDisplayName();
  const actor = parseActor(props.actor);
  switch (actor.kind) {
    case 'entity':
      return props.plain ? (
        <>{displayName(actor.entityRef)}</>
      ) : (
        <EntityRefLink entityRef={actor.entityRef} hideIcon disableTooltip />
      );
    case 'permission': {
      const label = permissionText(actor.name);
      const what: string = label ? t(label) : actor.name;
      return <>{t('actor.permission', { what })}</>;
    }
    case 'system':
      return <>{t('actor.system')}</>;
    default:
      return <>{t(`actor.${actor.kind}`, { name: actor.name })}</>;
  }
}
