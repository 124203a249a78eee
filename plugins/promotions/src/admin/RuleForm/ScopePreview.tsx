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
import { shortRef } from '../../model/fleetFilter';
import { fieldErrorsOf } from '../Form/fieldErrors';
import { Hint, Loading, Problem } from '../../ui';
import { ReachFold } from '../ScopeFacts';
import { RuleEffects } from './RuleEffects';
import styles from './RuleForm.module.css';

type Preview = PolicyPreview & Partial<FreezePreview>;

/** Previews the stages and the effects of a rule. Never blocks the form. */
export function ScopePreview(props: {
  kind: 'freeze' | 'policy';
  scope: FreezeScopeRequest;
}) {
  const t = useTexts();
  const api = useApi(promotionsFleetApiRef);
  const { kind, scope } = props;
  const preview: FleetApi['previewPolicy'] =
    kind === 'freeze' ? api.previewFreeze : api.previewPolicy;
  if (!preview) {
    return null;
  }
  const title = t(kind === 'freeze' ? 'freezeScope.hits' : 'scopeForm.preview');
  return (
    <section className={styles.preview} aria-label={title} aria-live="polite">
      <Text as="h3" weight="bold">
        {title}
      </Text>
      <AffectedStages scope={scope} load={() => preview.call(api, scope)} />
      <Hint>{t('freezeScope.alsoHits')}</Hint>
    </section>
  );
}

function AffectedStages(props: {
  scope: FreezeScopeRequest;
  load(): Promise<Preview>;
}) {
  const t = useTexts();
  const short = useShortList();
  const { data, error, loading, refresh } = useDebouncedQuery(
    JSON.stringify(props.scope),
    props.load,
  );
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
  const skipped = short(
    (data.skipped ?? []).map(
      it =>
        `${shortRef(it.entityRef)} ${it.stage}${
          it.environment ? ` (${it.environment})` : ''
        }`,
    ),
  );
  if (data.stages === 0 && !skipped) {
    return <Alert status="warning" icon title={t('freezeScope.nothing')} />;
  }
  const names = short((data.missed ?? []).map(shortRef));
  return (
    <>
      {names && (
        <Alert
          status="warning"
          icon
          title={t('freezeScope.missed', { names })}
        />
      )}
      {skipped && (
        <Alert
          status="warning"
          icon
          title={t('freezeScope.skipped', { names: skipped })}
          description={t('freezeScope.skippedHelp')}
        />
      )}
      <RuleEffects preview={data} />
      {data.stages > 0 && <ReachFold reach={data} inForm />}
    </>
  );
}
