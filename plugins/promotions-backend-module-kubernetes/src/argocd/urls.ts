import { Config } from '@backstage/config';
import { z } from 'zod';
import { readList } from '../readList';
import { ObjectName } from '../watch/ObjectIndex';

export const baseUrl = z.string().regex(/^https?:\/\/[^\s@?#/][^\s@?#]*$/, {
  error: 'Expected an http or https URL without credentials or a query',
});

const addressSchema = z.strictObject({
  cluster: z.string().min(1),
  url: baseUrl,
});

export type ArgoCdAddress = z.output<typeof addressSchema>;

/** Reads the address of Argo CD's web interface for each cluster. */
export function readArgoCdAddresses(config: Config): ArgoCdAddress[] {
  return readList(config, 'promotions.kubernetes.argocd', addressSchema);
}

/** The path with a namespace also works for Applications in Argo CD's own. */
export function linkToApplication(
  base: string,
  { namespace, name }: ObjectName,
): string {
  return `${base.replace(/\/$/, '')}/applications/${namespace}/${name}`;
}
