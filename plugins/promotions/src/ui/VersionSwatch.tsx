import { Freight } from '@promotions/backstage-plugin-promotions-common';
import { freightColor } from '@promotions/backstage-plugin-promotions-common/pages';
import styles from './VersionSwatch.module.css';

/**
 * Bar in the color of a version. Decorative, so place it before the version's
 * name. Renders nothing if the freight is not loaded.
 */
export function VersionSwatch(props: {
  freight: Pick<Freight, 'id' | 'colorIndex'> | undefined;
}) {
  return props.freight ? (
    <span
      className={styles.swatch}
      data-version-color={freightColor(props.freight)}
      aria-hidden
    />
  ) : null;
}
