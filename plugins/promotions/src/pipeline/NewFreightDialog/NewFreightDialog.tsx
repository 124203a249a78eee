import { FormEvent, useCallback, useId, useState } from 'react';
import { Alert, Button, Select, TextField } from '@backstage/ui';
import { useApi } from '@backstage/core-plugin-api';
import {
  ArtifactInput,
  Freight,
  PromotionsApi,
} from '@promotions/backstage-plugin-promotions-common';
import { declaredOrigin } from '@promotions/backstage-plugin-promotions-common/pages';
import { fieldErrorsOf } from '../../model/fieldErrors';
import { promotionsApiRef } from '../../api';
import { useTexts } from '../../texts/useTexts';
import { ActionError, Dialog, Loading } from '../../ui';
import { useAction } from '../../data/useAction';
import { usePolling } from '../../data/usePolling';
import { FirstArtifactFields } from './FirstArtifactFields';
import { ListedFields } from './ListedFields';
import { TypedFields } from './TypedFields';
import styles from './NewFreightDialog.module.css';

type FreightCheck = Awaited<ReturnType<PromotionsApi['checkFreight']>>;

/** Creates freight from the artifacts of an origin. */
export function NewFreightDialog(props: {
  pipelineId: string;
  origins: string[];
  /** The existing freight, newest first. */
  freight: readonly Freight[];
  onClose(): void;
  onCreated(freight: Freight): void;
}) {
  const t = useTexts();
  const api = useApi(promotionsApiRef);
  const formId = useId();
  const { pipelineId, origins } = props;
  const [origin, setOrigin] = useState(origins[0]);
  const [alias, setAlias] = useState('');
  const [draft, setDraft] = useState<{
    artifacts: ArtifactInput[];
    /** Set once the user has seen its warnings. */
    check?: FreightCheck;
  }>({ artifacts: [] });
  const onChange = useCallback(
    (artifacts: ArtifactInput[]) => setDraft({ artifacts }),
    [],
  );
  const listing = usePolling({
    key: `${pipelineId} ${origin}`,
    load: async () =>
      (await api.listOriginArtifacts(pipelineId, { origin })).items,
  });
  const { busy, error, run } = useAction();
  const items = listing.data ?? [];
  const isListed = items.length > 0 && items.every(it => it.choices.length > 0);
  const listingError =
    listing.error?.message ?? items.find(it => it.error)?.error;
  // A poll must not change the fields while the user types.
  const [existing] = useState(props.freight);
  const example = existing.find(
    it => declaredOrigin(it) === origin && !it.withdrawn,
  );

  const { check } = draft;
  const confirmation = check?.existing ? 'showExisting' : 'createAnyway';

  const submit = (event: FormEvent) => {
    event.preventDefault();
    const { artifacts } = draft;
    const request = { origin, alias: alias.trim() || undefined, artifacts };
    run(async () => {
      if (check?.existing) {
        props.onCreated(check.existing);
        return;
      }
      const found = !check && (await api.checkFreight(pipelineId, request));
      if (found && found.warnings.length > 0) {
        setDraft(it => (it === draft ? { artifacts, check: found } : it));
        return;
      }
      const allowed = check?.hasMissing && { allowMissing: true as const };
      props.onCreated(
        await api.createFreight(pipelineId, { ...request, ...allowed }),
      );
    });
  };

  /** Names the artifacts in a validation error as the fields do, instead of by their path. */
  const withFieldNames = (failure: Error) => {
    const problems = fieldErrorsOf(failure).map(({ path, message }) => {
      const index = /^artifacts\[(\d+)]/.exec(path)?.[1];
      const { kind, name = '' } = draft.artifacts[Number(index)] ?? {};
      const field = kind ? t(`newFreight.artifact.${kind}`, { name }) : path;
      return `${field.trim()}: ${message}`;
    });
    return problems.length > 0 ? new Error(problems.join(' ')) : failure;
  };

  const fields = () => {
    if (listing.loading) {
      return <Loading heights={[56]} />;
    }
    if (isListed) {
      return (
        <ListedFields
          key={origin}
          lists={items}
          existing={existing}
          onChange={onChange}
        />
      );
    }
    return example ? (
      <TypedFields
        key={origin}
        example={example.artifacts}
        onChange={onChange}
      />
    ) : (
      <FirstArtifactFields
        key={origin}
        image={items.at(0)?.image}
        onChange={onChange}
      />
    );
  };

  return (
    <Dialog
      title={t('newFreight.title')}
      width={480}
      busy={busy}
      onClose={props.onClose}
      closeLabel={t('newFreight.cancel')}
      actions={
        <Button
          type="submit"
          form={formId}
          variant={check && !check.existing ? 'secondary' : 'primary'}
          isPending={busy}
          isDisabled={listing.loading}
        >
          {t(`newFreight.${check ? confirmation : 'create'}`)}
        </Button>
      }
    >
      <form id={formId} className={styles.form} onSubmit={submit}>
        <p className={styles.hint}>{t('newFreight.help')}</p>
        {origins.length > 1 && (
          <Select
            label={t('newFreight.origin')}
            value={origin}
            onChange={key => {
              setOrigin(String(key));
              onChange([]);
            }}
            options={origins.map(name => ({ value: name, label: name }))}
          />
        )}
        {listingError && (
          <p className={styles.hint}>
            {t('newFreight.notListed', { cause: listingError })}
          </p>
        )}
        {fields()}
        <TextField
          label={t('newFreight.alias')}
          description={t('newFreight.aliasHelp')}
          value={alias}
          onChange={setAlias}
        />
        {check && <CheckResult check={check} />}
        <ActionError
          error={error && withFieldNames(error)}
          title={t('newFreight.failedTitle')}
        />
      </form>
    </Dialog>
  );
}

function CheckResult({ check }: { check: FreightCheck }) {
  const t = useTexts();
  const { warnings, existing, hasMissing } = check;
  const lines = hasMissing
    ? [...warnings, t('newFreight.missingHint')]
    : warnings;
  return (
    <Alert
      role="alert"
      status={existing ? 'info' : 'warning'}
      icon
      title={t(existing ? 'newFreight.existsTitle' : 'newFreight.warningTitle')}
      description={
        <ul className={styles.warnings}>
          {lines.map(it => (
            <li key={it}>{it}</li>
          ))}
        </ul>
      }
    />
  );
}
