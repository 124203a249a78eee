import { Fragment } from 'react';
import { EntityRefLink } from '@backstage/plugin-catalog-react';
import { TemplateEffect } from '@promotions/backstage-plugin-promotions-common';
import { useTexts } from '../../texts/useTexts';
import { Hint, Sentence } from '../../ui';
import styles from './TemplatesPage.module.css';

/**
 * Lists the effects of a rollout, grouping components with identical effects.
 */
export function EffectList(props: {
  effects: TemplateEffect[];
  total: number;
}) {
  const t = useTexts();
  const groups = new Map<string, TemplateEffect[]>();
  for (const effect of props.effects) {
    const key = JSON.stringify({ ...effect, entityRef: undefined });
    groups.set(key, [...(groups.get(key) ?? []), effect]);
  }
  const more = props.total - props.effects.length;
  const describeVersionChange = ({ outcome, from, to }: TemplateEffect) => {
    if (outcome === 'broken') {
      return from ? t('rollout.stays', { from }) : t('rollout.without');
    }
    return (
      to &&
      (from ? t('rollout.moves', { from, to }) : t('rollout.gets', { to }))
    );
  };
  return (
    <>
      <ul className={styles.rows}>
        {[...groups].map(([key, effects]) => (
          <li key={key}>
            <div className={styles.line}>
              {effects.map(({ entityRef }) => (
                <EntityRefLink
                  key={entityRef}
                  entityRef={entityRef}
                  defaultKind="component"
                  hideIcon
                  target="_blank"
                />
              ))}
              <Hint>{describeVersionChange(effects[0])}</Hint>
            </div>
            <Details effect={effects[0]} />
          </li>
        ))}
      </ul>
      {more > 0 && <Hint>{t('rollout.more', { number: String(more) })}</Hint>}
    </>
  );
}

function Details({ effect }: { effect: TemplateEffect }) {
  const t = useTexts();
  return (
    <>
      {effect.errors.map(({ path, line, column, message }) => (
        <Fragment key={`${path} ${message}`}>
          {line > 0 && (
            <code>
              {t('rollout.errorAt', {
                path,
                line: String(line),
                column: String(column),
              })}
            </code>
          )}
          <span>
            <Sentence text={message} />
          </span>
        </Fragment>
      ))}
      {effect.differences.map(difference => (
        <Fragment key={difference.path}>
          <code>{difference.path}</code>
          {(['before', 'after'] as const).map(
            side =>
              difference[side] !== undefined && (
                <span key={side} className={styles[side]}>
                  {t(`rollout.${side}`)}: <code>{difference[side]}</code>
                </span>
              ),
          )}
        </Fragment>
      ))}
    </>
  );
}
