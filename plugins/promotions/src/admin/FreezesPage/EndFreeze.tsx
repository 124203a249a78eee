import { useApi } from '@backstage/core-plugin-api';
import { Freeze } from '@promotions/backstage-plugin-promotions-common';
import { promotionsApiRef, promotionsFleetApiRef } from '../../api';
import { usePolling } from '../../data/usePolling';
import { useTexts } from '../../texts/useTexts';
import { ConfirmButton, Loading, Problem } from '../../ui';
import { RuleEffects } from '../RuleForm/RuleEffects';

/** Button that ends a freeze after confirmation. */
export function EndFreeze(props: { freeze: Freeze; onEnded(): void }) {
  const t = useTexts();
  const api = useApi(promotionsApiRef);
  const { freeze, onEnded } = props;
  const { id, title: name = freeze.name } = freeze;
  const end = async () => {
    try {
      await api.deleteFreeze(id);
    } catch (error) {
      // Another user may have ended it already.
      onEnded();
      throw error;
    }
  };
  return (
    <div>
      <ConfirmButton
        label={t('freezes.end')}
        ariaLabel={t('freezes.endOf', { name })}
        size="small"
        title={t('freezes.endTitle', { name })}
        help={t('freezes.endHelp')}
        keep={t('freezes.keep')}
        confirm={t('freezes.endConfirm')}
        failed={t('freezes.endFailed')}
        act={end}
        onDone={onEnded}
      >
        <EndEffects freezeId={id} />
      </ConfirmButton>
    </div>
  );
}

function EndEffects({ freezeId }: { freezeId: string }) {
  const api = useApi(promotionsFleetApiRef);
  const { data, error, refresh } = usePolling({
    key: freezeId,
    load: async () => (await api.previewFreezeEnd?.(freezeId)) ?? null,
  });
  if (error) {
    return <Problem error={error} onRetry={refresh} />;
  }
  return data === undefined ? (
    <Loading heights={[24]} />
  ) : (
    data && <RuleEffects preview={data} />
  );
}
