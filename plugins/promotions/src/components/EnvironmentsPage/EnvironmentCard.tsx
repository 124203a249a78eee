import { Card, CardBody, Text } from '@backstage/ui';
import {
  Environment,
  OwnedPlaces,
} from '@promotions/backstage-plugin-promotions-common';
import { useTexts } from '../../hooks/useTexts';
import { Actor, Actors, EnvironmentMark, Hint, Warnings } from '../common';
import { Facts, SourceFact } from '../ScopeFacts';
import styles from '../common/rules.module.css';

/** Shows an environment with its owners and the resources it owns. */
export function EnvironmentCard(props: { environment: Environment }) {
  const t = useTexts();
  const { environment } = props;
  const { name, title = name, description, entityRef, owners } = environment;
  const resources = describeOwnedResources(environment.owns);
  return (
    <Card aria-label={title}>
      <CardBody>
        <div className={styles.card}>
          <Text as="h3" variant="body-large" weight="bold">
            <EnvironmentMark environment={environment} />
          </Text>
          <Warnings warnings={environment.warnings} />
          {description && <Hint>{description}</Hint>}
          {resources.length > 0 ? (
            <ul className={styles.says}>
              {resources.map(resource => (
                <li key={resource}>{resource}</li>
              ))}
            </ul>
          ) : (
            <Hint>{t('environments.nothing')}</Hint>
          )}
          <Facts>
            <div>
              <dt>{t('environments.name')}</dt>
              <dd>{name}</dd>
            </div>
            {owners.length > 0 && (
              <div>
                <dt>{t('environments.owners')}</dt>
                <dd>
                  <Actors actors={owners} />
                </dd>
              </div>
            )}
            {entityRef && (
              <div>
                <dt>{t('environments.entity')}</dt>
                <dd>
                  <Actor actor={entityRef} />
                </dd>
              </div>
            )}
            <SourceFact source={environment.source} />
          </Facts>
        </div>
      </CardBody>
    </Card>
  );
}

/** Formats each owned resource with its branches, paths or namespaces. */
function describeOwnedResources(owns: OwnedPlaces): string[] {
  const part = (of: string, ...parts: Array<string[] | undefined>) => {
    const named = parts.flatMap(each => each ?? []);
    return named.length > 0 ? `${of}: ${named.join(', ')}` : of;
  };
  return [
    ...owns.repositories.map(({ url, branches, paths }) =>
      part(url, branches, paths),
    ),
    ...owns.hosts.map(({ host, paths }) => part(host, paths)),
    ...(owns.clusters ?? []).map(({ cluster, namespaces, names }) =>
      part(cluster, namespaces, names),
    ),
    ...owns.secrets.map(name => `secrets.${name}`),
    ...owns.topics,
    ...owns.targets,
    ...owns.senders,
  ];
}
