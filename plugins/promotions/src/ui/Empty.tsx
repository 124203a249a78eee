import { ReactNode } from 'react';
import { Card, CardBody, Text } from '@backstage/ui';
import { Hint } from './Hint';
import styles from './common.module.css';

/** Empty state with a hint. */
export function Empty(props: {
  title: string;
  hint: string;
  level?: 'h2' | 'h3';
  /** The next step. */
  children?: ReactNode;
}) {
  return (
    <Card>
      <CardBody className={styles.empty}>
        <Text as={props.level ?? 'h2'} variant="title-x-small" weight="bold">
          {props.title}
        </Text>
        <Hint>{props.hint}</Hint>
        {props.children}
      </CardBody>
    </Card>
  );
}
