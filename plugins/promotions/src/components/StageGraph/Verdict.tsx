import { Verdict as Value } from '@promotions/backstage-plugin-promotions-common';
import { useTexts } from '../../hooks/useTexts';
import { verdictTone } from '../../lib/tones';
import { StatusBadge } from '../common';

/** Ready, Waiting or Blocked, optionally with a number of stages. */
export function Verdict(props: { verdict: Value; count?: number }) {
  const t = useTexts();
  const { verdict, count } = props;
  return (
    <StatusBadge tone={verdictTone(verdict)}>
      {count !== undefined && `${count} × `}
      {t(`verdict.${verdict}`)}
    </StatusBadge>
  );
}
