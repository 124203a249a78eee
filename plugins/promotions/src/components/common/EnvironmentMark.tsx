import { StageEnvironment } from '@promotions/backstage-plugin-promotions-common';
import styles from './common.module.css';

/** Shows an environment's name and color. */
export function EnvironmentMark(props: {
  environment: Pick<StageEnvironment, 'name' | 'title' | 'color'>;
}) {
  const { name, title = name, color } = props.environment;
  return (
    <span className={styles.environment}>
      <span aria-hidden style={color ? { background: color } : undefined} />
      {title}
    </span>
  );
}
