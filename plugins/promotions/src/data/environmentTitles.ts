import { createContext, useContext } from 'react';
import { MatrixColumn } from '@promotions/backstage-plugin-promotions-common';

/** The environments of the fleet or the pipeline. Most responses refer to them only by name. */
export const EnvironmentsContext = createContext<
  Array<Pick<MatrixColumn, 'name' | 'title'>> | undefined
>(undefined);

/** Returns a function that gives the title of an environment, or else its name. */
export function useEnvironmentTitle(): (name: string) => string {
  const environments = useContext(EnvironmentsContext);
  return name => environments?.find(it => it.name === name)?.title ?? name;
}
