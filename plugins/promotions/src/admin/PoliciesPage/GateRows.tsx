import { Select } from '@backstage/ui';
import {
  Gate,
  GateDocument,
} from '@promotions/backstage-plugin-promotions-common';
import { useTexts } from '../../texts/useTexts';
import { Field, fieldOf } from '../Form/field';
import { Hint } from '../../ui';
import { FieldRow, Rows, TextInput } from '../Form';
import { GateFields } from './GateFields';
import { GATE_TEXTS } from '../../texts/gates';

type Kind = Gate['kind'];

/** The initial settings of each kind that has fields. */
const INITIAL: GateDocument = {
  approval: { count: 1, preventSelfApproval: true },
  verifiedIn: { environment: '' },
  wait: '',
  window: {},
  condition: { stage: '', type: 'Healthy', equals: 'True' },
  dependency: { relation: 'dependsOn', stage: '' },
  lock: '',
  check: { uses: 'http' },
  expression: '',
};

const KINDS = Object.keys(GATE_TEXTS) as Kind[];

const SCOPES = ['Releases', 'Hotfixes'] as const;

/** Edits the mandatory gates of a policy. */
export function GateRows({ field }: { field: Field<GateDocument[]> }) {
  const t = useTexts();
  const create = (kind: Kind): GateDocument => {
    const taken = field.value.map(({ name }) => name);
    let name = defaultName(kind);
    for (let number = 2; taken.includes(name); number++) {
      name = `${defaultName(kind)}-${number}`;
    }
    return { name, [kind]: INITIAL[kind] ?? true };
  };
  const changeKind = (gate: Field<GateDocument>, from: Kind, to: Kind) => {
    const { name = '', appliesTo } = gate.value;
    const isDefaultName = name.replace(/-\d+$/, '') === defaultName(from);
    gate.set({
      ...create(to),
      ...(!isDefaultName && { name }),
      ...(appliesTo && to !== 'lock' && { appliesTo }),
    });
  };
  return (
    <Rows
      field={field}
      label={t('policies.gates')}
      help={t('gateForm.help')}
      addLabel={t('gateForm.add')}
      create={() => create('approval')}
    >
      {gate => {
        const kind = KINDS.find(each => each in gate.value);
        return kind ? (
          <>
            <FieldRow>
              <Select
                label={t('gateForm.kind')}
                value={kind}
                onChange={key => {
                  const next = KINDS.find(each => each === key);
                  if (next && next !== kind) {
                    changeKind(gate, kind, next);
                  }
                }}
                options={KINDS.map(value => ({
                  value,
                  label: t(`gateForm.kinds.${value}`),
                }))}
              />
              <TextInput
                field={fieldOf(gate, 'name')}
                label={t('gateForm.name')}
                required
              />
              {kind !== 'lock' && (
                <Select
                  label={t('gateForm.appliesTo')}
                  value={gate.value.appliesTo ?? 'All'}
                  onChange={key =>
                    fieldOf(gate, 'appliesTo').set(
                      SCOPES.find(each => each === key),
                    )
                  }
                  options={(['All', ...SCOPES] as const).map(value => ({
                    value,
                    label: t(`gateForm.scopes.${value}`),
                  }))}
                />
              )}
            </FieldRow>
            <Hint>{t(`gateForm.about.${kind}`)}</Hint>
            <GateFields key={kind} kind={kind} gate={gate} />
          </>
        ) : (
          <span>{gate.value.name}</span>
        );
      }}
    </Rows>
  );
}

/** Such as `verified-in`. */
function defaultName(kind: Kind): string {
  return kind.replace(/[A-Z]/g, letter => `-${letter.toLowerCase()}`);
}
