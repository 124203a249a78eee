import { Link } from '@backstage/ui';
import { GenerationReport } from '@promotions/backstage-plugin-promotions-common';

export type ArgoCdApplication = GenerationReport['unselected'][number];

export function applicationKey(application: ArgoCdApplication): string {
  return `${application.instance}/${application.namespace}/${application.name}`;
}

/** The name of an Application, linked to Argo CD. */
export function ApplicationLink(props: { application: ArgoCdApplication }) {
  const { name, url } = props.application;
  return url ? (
    <Link href={url} target="_blank" rel="noopener">
      {name}
    </Link>
  ) : (
    <>{name}</>
  );
}
