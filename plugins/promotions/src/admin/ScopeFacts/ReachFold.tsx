import { Link } from '@backstage/ui';
import { RuleReach } from '@promotions/backstage-plugin-promotions-common';
import { usePipelineHref } from '../../navigation/usePipelineHref';
import { useShortList } from '../../ui/useShortList';
import { useTexts } from '../../texts/useTexts';
import { useComponentName } from '../../data/useComponentName';
import { useEnvironmentTitle } from '../../data/environmentTitles';
import { Fold } from '../../ui';
import styles from './ScopeFacts.module.css';

/** Shows how many stages a rule applies to, and lists them when expanded. */
export function ReachFold(props: {
  reach: RuleReach;
  /**
   * Starts expanded and omits links, which would navigate away from the form.
   */
  inForm?: boolean;
}) {
  const t = useTexts();
  const componentName = useComponentName();
  const titleOf = useEnvironmentTitle();
  const short = useShortList();
  const hrefOf = usePipelineHref();
  const { stages, pipelines, environments, items } = props.reach;
  const more = pipelines - items.length;
  return (
    <Fold
      open={props.inForm}
      title={t('reach.summary', {
        stages: t('reach.stages', { count: stages }),
        pipelines: t('reach.pipelines', { count: pipelines }),
        environments: short(environments.map(titleOf)),
      })}
    >
      <ul className={styles.reach} aria-live="off">
        {items.map(item => {
          const name = componentName(item);
          return (
            <li key={item.id}>
              {props.inForm ? (
                <strong>{name}</strong>
              ) : (
                <Link href={hrefOf(item)}>{name}</Link>
              )}
              {`: ${item.stages.join(', ')}`}
            </li>
          );
        })}
        {more > 0 && <li>{t('reach.more', { number: String(more) })}</li>}
      </ul>
    </Fold>
  );
}
