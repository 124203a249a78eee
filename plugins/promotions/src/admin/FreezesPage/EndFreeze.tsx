import { useEffect, useState } from 'react';
import { useApi } from '@backstage/core-plugin-api';
import {
  Freeze,
  FreezePreview,
} from '@promotions/backstage-plugin-promotions-common';
import { promotionsApiRef, promotionsFleetApiRef } from '../../api';
import { usePolling } from '../../data/usePolling';
import { useTexts } from '../../texts/useTexts';
import { ConfirmButton, Loading, Problem } from '../../ui';
import { RuleEffects } from '../RuleForm/RuleEffects';

/** Button that ends a freeze after confirmation. */
export function EndFreeze(props: { freeze: Freeze; onEnded(): void }) {
  const t = useTexts();
  const api = useApi(promotionsApiRef);
  const fleet = useApi(promotionsFleetApiRef);
  const { freeze, onEnded } = props;
  const { id, title: name = freeze.name } = freeze;
  const [shown, setShown] = useState<FreezePreview | null>();
  const [revision, setRevision] = useState(0);
  const preview = () => fleet.previewFreezeEnd(id);
  const end = async () => {
    // An outage of the preview must not keep a freeze in place.
    const latest = await preview().catch(() => shown);
    if (effectsOf(latest) !== effectsOf(shown)) {
      setRevision(revision + 1);
      throw new Error(t('freezes.endChanged'));
    }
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
        <EndEffects key={revision} load={preview} onShown={setShown} />
      </ConfirmButton>
    </div>
  );
}

function effectsOf(preview?: FreezePreview | null): string {
  return JSON.stringify(preview?.effects ?? []);
}

function EndEffects(props: {
  load(): Promise<FreezePreview | null>;
  onShown(preview?: FreezePreview | null): void;
}) {
  const { load, onShown } = props;
  const { data, error, refresh } = usePolling({ key: 'effects', load });
  useEffect(() => onShown(data), [data, onShown]);
  if (error) {
    return <Problem error={error} onRetry={refresh} />;
  }
  return data === undefined ? (
    <Loading heights={[24]} />
  ) : (
    data && <RuleEffects preview={data} />
  );
}
