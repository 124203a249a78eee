import { ReactNode } from 'react';
import {
  ApprovalGate,
  ConditionGate,
  Gate,
  WindowGate,
} from '@promotions/backstage-plugin-promotions-common';
import { useLanguage } from '../../texts/useLanguage';
import { useEnvironmentTitle } from '../../data/environmentTitles';
import { useTexts } from '../../texts/useTexts';
import { parseActor } from '../../model/actors';
import { durationText } from '../../model/time';
import { Actor } from '../../ui';
import { useWindowText } from './WindowList';
import styles from './Gates.module.css';

/** Describes a gate in plain text. */
export function GateText(props: {
  gate: Gate;
  /** Name of the policy that requires the gate. */
  policy?: string;
}) {
  const t = useTexts();
  const { gate, policy } = props;
  return (
    <div>
      {gate.name}: <GateDescription gate={gate} />
      {gate.appliesTo && ` (${t(`gateForm.scopes.${gate.appliesTo}`)})`}
      {policy && (
        <span className={styles.note}>
          {' '}
          {t('configuration.gateOfPolicy', { policy })}
        </span>
      )}
    </div>
  );
}

function GateDescription(props: { gate: Gate }): ReactNode {
  const t = useTexts();
  const language = useLanguage();
  const titleOf = useEnvironmentTitle();
  const { gate } = props;
  switch (gate.kind) {
    case 'condition':
      return <ConditionDescription gate={gate} />;
    case 'expression':
      return <code className={styles.code}>{gate.expression}</code>;
    case 'approval':
      return <ApprovalDescription gate={gate} />;
    case 'window':
      return <WindowDescription gate={gate} />;
    case 'wait':
      return t('configuration.waitGate', {
        duration: durationText(gate.duration, language),
      });
    case 'verifiedIn':
      return gate.soak > 0
        ? t('configuration.verifiedInGateSoak', {
            environment: titleOf(gate.environment),
            duration: durationText(gate.soak, language),
          })
        : t('configuration.verifiedInGate', {
            environment: titleOf(gate.environment),
          });
    case 'lock':
      return t('configuration.lockGate', { lock: gate.lock });
    case 'dependency':
      return [
        t('configuration.dependencyGate', {
          stage: gate.stage,
          relation: gate.relation,
        }),
        gate.constraint &&
          t('configuration.constraint', { constraint: gate.constraint }),
      ]
        .filter(Boolean)
        .join(', ');
    case 'check':
      return (
        <>
          {t('configuration.checkGate', { uses: gate.uses })}
          {gate.expect && (
            <>
              : <code className={styles.code}>{gate.expect}</code>
            </>
          )}
        </>
      );
    default:
      return t(`configuration.${gate.kind}Gate`);
  }
}

function ConditionDescription(props: { gate: ConditionGate }) {
  const t = useTexts();
  const language = useLanguage();
  const { gate } = props;
  const { stage, type, target } = gate;
  const parts = [
    gate.equals !== undefined &&
      t('configuration.equals', { value: gate.equals }),
    gate.notEquals !== undefined &&
      t('configuration.notEquals', { value: gate.notEquals }),
    gate.in && t('configuration.in', { values: gate.in.join(', ') }),
    gate.matches !== undefined &&
      t('configuration.matches', { pattern: gate.matches }),
    gate.for > 0 &&
      t('configuration.for', { duration: durationText(gate.for, language) }),
    gate.sameFreight && t('configuration.sameFreight'),
  ].filter(Boolean);
  return (
    <>
      {target
        ? t('configuration.conditionGateTarget', { type, stage, target })
        : t('configuration.conditionGate', { type, stage })}{' '}
      {parts.join(', ')}
    </>
  );
}

function ApprovalDescription(props: { gate: ApprovalGate }) {
  const t = useTexts();
  const language = useLanguage();
  const { count, from, expiresAfter } = props.gate;
  return (
    <>
      {t('configuration.approvalGate', { count })}{' '}
      {from.length === 0 && t('configuration.anyone')}
      {from.map((name, index) => (
        <span key={name}>
          {index > 0 && ', '}
          {parseActor(name).kind === 'entity' ? <Actor actor={name} /> : name}
        </span>
      ))}
      {expiresAfter !== undefined && (
        <span className={styles.note}>
          {' '}
          {t('approvals.expiresAfter', {
            duration: durationText(expiresAfter, language),
          })}
        </span>
      )}
    </>
  );
}

function WindowDescription(props: { gate: WindowGate }) {
  const t = useTexts();
  const windowText = useWindowText();
  const { allow, deny } = props.gate;
  const parts = [
    ...allow.map(window =>
      t('configuration.allowed', { windows: windowText(window) }),
    ),
    ...deny.map(window =>
      t('configuration.denied', { windows: windowText(window) }),
    ),
  ];
  return <>{parts.length > 0 ? parts.join('; ') : t('configuration.always')}</>;
}
