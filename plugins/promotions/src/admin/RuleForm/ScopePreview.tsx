import { useContext, useEffect } from 'react';
import { useApi } from '@backstage/core-plugin-api';
import { Alert, Text } from '@backstage/ui';
import {
  FleetApi,
  FreezePreview,
  FreezeScopeRequest,
  PolicyPreview,
} from '@promotions/backstage-plugin-promotions-common';
import { promotionsFleetApiRef } from '../../api';
import { useDebouncedQuery } from './useDebouncedQuery';
import { useShortList } from '../../ui/useShortList';
import { useTexts } from '../../texts/useTexts';
import { useEntityName } from '../../data/useDisplayName';
import { fieldErrorsOf } from '../../model/fieldErrors';
import { FormContext } from '../Form/useFieldError';
import { Hint, Loading, Problem } from '../../ui';
import { ReachFold } from '../ScopeFacts';
import { RuleEffects } from './RuleEffects';
import { SkippedStages } from './SkippedStages';
import styles from './RuleForm.module.css';

type Preview = PolicyPreview & Partial<FreezePreview>;

/** A slow preview must not prevent a freeze during an incident. */
const MAX_WAIT_MS = 10_000;

/** Previews the stages and the effects of a rule. The form waits for it. */
export function ScopePreview(props: {
  kind: 'freeze' | 'policy';
  scope: FreezeScopeRequest;
  onAddEnvironments(names: string[]): void;
}) {
  const t = useTexts();
  const api = useApi(promotionsFleetApiRef);
  const { kind, scope } = props;
  const preview: FleetApi['previewPolicy'] =
    kind === 'freeze' ? api.previewFreeze : api.previewPolicy;
  const title = t(kind === 'freeze' ? 'freezeScope.hits' : 'scopeForm.preview');
  return (
    <section className={styles.preview} aria-label={title} aria-live="polite">
      <Text as="h3" weight="bold">
        {title}
      </Text>
      <AffectedStages {...props} load={() => preview.call(api, scope)} />
      <Hint>{t('freezeScope.alsoHits')}</Hint>
    </section>
  );
}

function AffectedStages(props: {
  scope: FreezeScopeRequest;
  load(): Promise<Preview>;
  onAddEnvironments(names: string[]): void;
}) {
  const t = useTexts();
  const entityName = useEntityName();
  const { setWaiting } = useContext(FormContext);
  const short = useShortList();
  const key = JSON.stringify(props.scope);
  const { data, error, loading, refresh } = useDebouncedQuery(key, props.load);
  useEffect(() => {
    setWaiting(loading);
    const timer = setTimeout(() => setWaiting(false), MAX_WAIT_MS);
    return () => {
      clearTimeout(timer);
      setWaiting(false);
    };
  }, [key, loading, setWaiting]);
  if (error) {
    return fieldErrorsOf(error).length > 0 ? (
      <Alert status="warning" icon title={t('scopeForm.invalid')} />
    ) : (
      <Problem error={error} onRetry={refresh} />
    );
  }
  if (loading || !data) {
    return <Loading heights={[24, 48]} />;
  }
  const { skipped = [] } = data;
  if (data.stages === 0 && skipped.length === 0) {
    return <Alert status="warning" icon title={t('freezeScope.nothing')} />;
  }
  const names = short((data.missed ?? []).map(entityName));
  return (
    <>
      {names && (
        <Alert
          status="warning"
          icon
          title={t('freezeScope.missed', { names })}
        />
      )}
      {skipped.length > 0 && (
        <SkippedStages
          skipped={skipped}
          onAddEnvironments={props.onAddEnvironments}
        />
      )}
      <RuleEffects preview={data} />
      {data.stages > 0 && <ReachFold reach={data} inForm />}
    </>
  );
}
