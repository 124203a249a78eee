import { hashText } from '../lib/hashText';

const MAX_TYPE_NAME_LENGTH = 48;
const TYPE_PREFIXES = {
  argocd: 'ArgoCD',
  flux: 'Flux',
  kubernetes: 'Kubernetes',
};
const GENERATED_TYPE = new RegExp(
  `^(${Object.values(TYPE_PREFIXES).join('|')})\\..+\\.[0-9a-f]{6}$`,
);

export type Controller = keyof typeof TYPE_PREFIXES;

export type Location = Record<'cluster' | 'namespace' | 'name', string> & {
  kind?: string;
};

/** The condition type of the health check of an Argo CD or Flux object. */
export function controllerCheckType(
  uses: Controller,
  { cluster, namespace, kind, name }: Location,
): string {
  // Objects in different clusters often have the same name.
  const path = [cluster, namespace, kind, name].filter(Boolean).join('/');
  const id = hashText(path).slice(0, 6);
  return [TYPE_PREFIXES[uses], name.slice(0, MAX_TYPE_NAME_LENGTH), id].join(
    '.',
  );
}

/** Returns the name that users see for a condition type, which hides generated ones. */
export function conditionName(type: string): string {
  return GENERATED_TYPE.test(type) ? 'Healthy' : type;
}

const EXTERNAL_OBJECT = { cluster: '', namespace: '', name: 'external' };

/** The condition types of external stages and of `kubernetes`, whose objects may depend on the entity. */
export const EXTERNAL_CHECK_TYPES: Record<Controller, string> = {
  argocd: controllerCheckType('argocd', EXTERNAL_OBJECT),
  flux: controllerCheckType('flux', EXTERNAL_OBJECT),
  kubernetes: controllerCheckType('kubernetes', EXTERNAL_OBJECT),
};
