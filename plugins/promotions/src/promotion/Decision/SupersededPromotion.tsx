import { Alert } from '@backstage/ui';
import {
  BoardStage,
  FreightWithStatus,
  Promotion,
} from '@promotions/backstage-plugin-promotions-common';
import {
  isSuperseding,
  yieldsTo,
} from '@promotions/backstage-plugin-promotions-common/engine';
import { isRollbackPromotion } from '../../model/rollback';
import { useTexts } from '../../texts/useTexts';
import { useVersion } from '../../ui';

/** Warns that a promotion will close the pull request of the running one. */
export function SupersededPromotion(props: {
  stage: BoardStage;
  freight: string[];
  freightById: ReadonlyMap<string, FreightWithStatus>;
  /** The request for the freight. Optional. */
  request?: Promotion;
}) {
  const t = useTexts();
  const version = useVersion();
  const { stage, freight, freightById, request } = props;
  const { promotion: running, conditions } = stage;
  if (!running || freight.every(id => running.freight.includes(id))) {
    return null;
  }
  const records = { conditions, freight: [...freightById.values()] };
  const members = freight.flatMap(id => freightById.get(id) ?? []);
  const isSuperseded = request
    ? request.phase === 'Pending' && isSuperseding(records, request, running)
    : yieldsTo(records, running, ...members);
  const kind = isRollbackPromotion(running) ? 'Rollback' : 'Promotion';
  const names = running.freight.map(id => version(freightById.get(id), id));
  return isSuperseded ? (
    <Alert
      role="status"
      status="warning"
      icon
      title={t(`dialog.supersedes${kind}`, { freight: names.join(', ') })}
    />
  ) : null;
}
