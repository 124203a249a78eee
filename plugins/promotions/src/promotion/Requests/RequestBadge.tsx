import {
  Promotion,
  Verdict as Value,
} from '@promotions/backstage-plugin-promotions-common';
import {
  isLiveRequest,
  requestKind,
} from '@promotions/backstage-plugin-promotions-common/pages';
import { StatusBadge } from '../../ui';
import { useFindingLabel } from '../../ui/useFindingTexts';
import { Verdict } from '../Decision/Verdict';

/** The state of a request. */
export function RequestBadge(props: {
  promotion: Promotion | undefined;
  /** Shown if the request's state is `waiting`, or if the backend reports no state. */
  verdict: Value;
}) {
  const label = useFindingLabel();
  const { request } = props.promotion ?? {};
  return request && request.state !== 'waiting' ? (
    <StatusBadge tone={isLiveRequest({ request }) ? 'waiting' : 'warning'}>
      {label({ kind: requestKind(request.state) })}
    </StatusBadge>
  ) : (
    <Verdict verdict={props.verdict} />
  );
}
