import { ReactNode } from 'react';
import { Button } from '@backstage/ui';
import AddIcon from '@material-ui/icons/Add';
import { Pages } from '../data/usePages';
import { useTexts } from '../texts/useTexts';
import { Empty } from './Empty';
import { Hint } from './Hint';
import { Section } from './Section';
import { LoadState } from './LoadState';
import styles from './rules.module.css';

/** List of administrator rules with loading, error and empty states. */
export function RuleList<T extends { id: string }>(props: {
  /** Prefix of the translation keys. */
  texts: 'environments' | 'freezes' | 'policies' | 'templates';
  pages: Pages<T>;
  /** Whether the order of the rules is significant. */
  isOrdered?: boolean;
  /** Adds a button that creates a rule. */
  create?: { label: string; onPress(): void };
  /** Renders one rule as a card. */
  children?(rule: T): ReactNode;
  /** Renders all rules, instead of their cards. */
  table?(rules: T[]): ReactNode;
}) {
  const t = useTexts();
  const { texts, create } = props;
  const { data } = props.pages;
  const List = props.isOrdered ? 'ol' : 'ul';
  return (
    <>
      <LoadState of={props.pages} heights={[120, 120]} />
      {data && (
        <Section
          title={t(`${texts}.title`)}
          note={data.items.length}
          actions={
            create && (
              <Button
                size="small"
                iconStart={<AddIcon aria-hidden fontSize="inherit" />}
                onPress={create.onPress}
              >
                {create.label}
              </Button>
            )
          }
        >
          <Hint>{t(`${texts}.help`)}</Hint>
          {data.items.length === 0 && (
            <Empty
              title={t(`${texts}.empty`)}
              hint={t(`${texts}.emptyHint`)}
              level="h3"
            />
          )}
          {data.items.length > 0 &&
            (props.table?.(data.items) ?? (
              <List className={styles.list}>
                {data.items.map(rule => (
                  <li key={rule.id}>{props.children?.(rule)}</li>
                ))}
              </List>
            ))}
        </Section>
      )}
    </>
  );
}
