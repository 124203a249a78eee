import { Alert } from '@backstage/ui';
import {
  BoardStage,
  FreightWithStatus,
  Promotion,
} from '@promotions/backstage-plugin-promotions-common';
import { findSuperseded } from '@promotions/backstage-plugin-promotions-common/pages';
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
  const records = { ...stage, freight: [...freightById.values()] };
  const running = findSuperseded(records, freight, request);
  if (!running) {
    return null;
  }
  const kind = isRollbackPromotion(running) ? 'Rollback' : 'Promotion';
  const names = running.freight.map(id => version(freightById.get(id), id));
  return (
    <Alert
      role="status"
      status="warning"
      icon
      title={t(`dialog.supersedes${kind}`, { freight: names.join(', ') })}
    />
  );
}
