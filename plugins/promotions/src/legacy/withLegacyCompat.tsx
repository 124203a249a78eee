import { compatWrapper } from '@backstage/core-compat-api';
import { ComponentType } from 'react';

/** Provides a component with the APIs of the new frontend system. */
export function withLegacyCompat(Component: ComponentType): () => JSX.Element {
  return () => compatWrapper(<Component />);
}
