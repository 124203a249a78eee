import { StageEnvironment } from '@promotions/backstage-plugin-promotions-common';
import styles from './EnvironmentMark.module.css';

/** Shows the name of an environment as a tag. */
export function EnvironmentMark(props: {
  environment: Pick<StageEnvironment, 'name' | 'title' | 'color'>;
  /** Adds the configured color. Not for a matrix tile, whose color is its status. */
  showColor?: boolean;
}) {
  const { name, title = name, color } = props.environment;
  return (
    <span className={styles.environment}>
      {props.showColor && color && (
        <span aria-hidden style={{ background: color }} />
      )}
      {title}
    </span>
  );
}
