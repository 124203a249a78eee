import { useRef, useState } from 'react';
import { Radio, RadioGroup } from '@backstage/ui';
import { FreezeScopeRequest } from '@promotions/backstage-plugin-promotions-common';
import { useEnvironmentTitle } from '../../data/environmentTitles';
import { useFleetChoices } from '../../data/useFleetChoices';
import { useTexts } from '../../texts/useTexts';
import { clausesOf } from '../ScopeFacts/entityFilter';
import { Field, fieldOf, orEmpty } from '../Form/field';
import { labelsToPairs, pairsToLabels } from '../Form/pairs';
import { Problem } from '../../ui';
import { Group, ListInput, PairRows } from '../Form';
import { EntityFilterRows } from './EntityFilterRows';
import { ListPicker } from './Picker';
import { ScopePreview } from './ScopePreview';
import { SelectionFields, selectionLabels } from './SelectionFields';
import { useEnvironmentNames } from './useEnvironmentNames';

const EVERYTHING: FreezeScopeRequest = {
  entities: undefined,
  selection: undefined,
  environments: undefined,
  stages: undefined,
  labels: undefined,
};

/**
 * Edits and previews the stages that a freeze or policy applies to. A new rule
 * applies to all stages only if the user chooses that.
 */
export function ScopeFields<T extends FreezeScopeRequest>(props: {
  kind: 'freeze' | 'policy';
  field: Field<T>;
  /** The rest of the rule, for the preview of its effects. */
  draft: NonNullable<FreezeScopeRequest['draft']>;
}) {
  const t = useTexts();
  const { kind, field, draft } = props;
  const { entities, selection, environments, stages, labels } = field.value;
  const scope = { entities, selection, environments, stages, labels };
  const isNarrowed = narrows(scope);
  const [choice, setChoice] = useState(() => {
    const otherwise = draft.replaces ? 'all' : null;
    return isNarrowed ? 'selected' : otherwise;
  });
  const lastSelected = useRef<FreezeScopeRequest>(EVERYTHING);
  const choose = (next: string) => {
    if (next === 'all') {
      lastSelected.current = scope;
    }
    setChoice(next);
    field.set({
      ...field.value,
      ...(next === 'all' ? EVERYTHING : lastSelected.current),
    });
  };
  const isComplete = choice === 'all' || isNarrowed;
  const problem = t(choice ? 'scopeForm.narrow' : 'scopeForm.choose');
  return (
    <>
      <Group
        path="scope"
        label={t('scopeForm.title')}
        problem={isComplete ? undefined : problem}
      >
        <RadioGroup
          aria-label={t('scopeForm.title')}
          orientation="horizontal"
          value={choice}
          onChange={choose}
        >
          <Radio value="selected">{t('scopeForm.selected')}</Radio>
          <Radio value="all">{t('scopeForm.all')}</Radio>
        </RadioGroup>
      </Group>
      {choice === 'selected' && (
        <Criteria
          kind={kind}
          field={{
            path: field.path,
            value: scope,
            set: (next, changedPath) =>
              field.set(
                { ...field.value, ...EVERYTHING, ...next },
                changedPath,
              ),
          }}
        />
      )}
      {isComplete && (
        <ScopePreview
          kind={kind}
          scope={{ ...scope, draft }}
          onAddEnvironments={names =>
            field.set({
              ...field.value,
              ...(environments
                ? { environments: [...environments, ...names] }
                : {
                    selection: {
                      ...selection,
                      environments: [
                        ...(selection?.environments ?? []),
                        ...names,
                      ],
                    },
                  }),
            })
          }
        />
      )}
    </>
  );
}

function Criteria(props: {
  kind: 'freeze' | 'policy';
  field: Field<FreezeScopeRequest>;
}) {
  const t = useTexts();
  const { kind, field } = props;
  const titleOf = useEnvironmentTitle();
  const choices = useFleetChoices();
  const environments = useEnvironmentNames(kind, choices.data);
  const selection = orEmpty(fieldOf(field, 'selection'), {});
  const environmentLabels = selectionLabels('environments', t);
  const isFreeze = kind === 'freeze';
  // A freeze that was created through the API can have `environments` or
  // `entities`, which the form otherwise offers only for policies. Show those
  // inputs if the rule had them initially.
  const [initial] = useState(field.value);
  const offersEnvironments =
    !initial.environments && environments?.length !== 0;
  return (
    <>
      {isFreeze && (offersEnvironments || initial.selection?.environments) && (
        <ListPicker
          field={fieldOf(selection, 'environments')}
          labels={environmentLabels}
          all={environments}
          nameOf={titleOf}
        />
      )}
      {(!isFreeze || initial.environments) && (
        <ListPicker
          field={fieldOf(field, 'environments')}
          labels={{
            ...environmentLabels,
            help: t('scopeForm.environmentsHelp'),
          }}
          all={environments}
          nameOf={titleOf}
        />
      )}
      {isFreeze && (
        <SelectionFields field={selection} owners={choices.data?.owners} />
      )}
      {(!isFreeze || initial.entities !== undefined) && (
        <EntityFilterRows field={fieldOf(field, 'entities')} />
      )}
      {choices.error && (
        <Problem error={choices.error} onRetry={choices.refresh} />
      )}
      <ListInput
        field={fieldOf(field, 'stages')}
        label={t('newFreeze.stages')}
        help={t('newFreeze.stagesHelp')}
      />
      <PairRows
        field={fieldOf(field, 'labels')}
        label={t('newFreeze.labels')}
        help={t('scopeForm.labelsHelp')}
        addLabel={t('scopeForm.addLabel')}
        format={labelsToPairs}
        parse={pairsToLabels}
      />
    </>
  );
}

function narrows(scope: FreezeScopeRequest): boolean {
  const { stages = ['*'], labels = {} } = scope;
  return (
    clausesOf(scope.entities).length > 0 ||
    scope.selection !== undefined ||
    scope.environments !== undefined ||
    stages.some(pattern => pattern !== '*') ||
    Object.keys(labels).length > 0
  );
}
