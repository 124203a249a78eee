import { Entity, stringifyEntityRef } from '@backstage/catalog-model';
import { CopyTextButton } from '@backstage/core-components';
import { useApi } from '@backstage/core-plugin-api';
import { useRouteRef } from '@backstage/frontend-plugin-api';
import { catalogApiRef } from '@backstage/plugin-catalog-react';
import { ButtonLink, Card, CardBody, Text } from '@backstage/ui';
import { PIPELINE_REF_ANNOTATION } from '@promotions/backstage-plugin-promotions-common';
import { usePolling } from '../../hooks/usePolling';
import { useTexts } from '../../hooks/useTexts';
import { toName } from '../../lib/toName';
import { softwareTemplateRouteRef } from '../../routes';
import { Hint, Sentence } from '../common';
import styles from './AddPipeline.module.css';

/** The software template that ships with the plugin. */
const TEMPLATE = {
  namespace: 'default',
  templateName: 'add-promotions-pipeline',
};

const ANNOTATION = `metadata:
  annotations:
    ${PIPELINE_REF_ANNOTATION}: dir:.`;

const minimalDocument = (name: string) => `apiVersion: promotions/v1alpha1
kind: Pipeline
metadata:
  name: '${name}'
spec:
  stages:
    - name: dev
      targets: [{ name: dev }]
    - name: prod
      targets: [{ name: prod }]`;

/** Explains how to add a pipeline to an entity that declares none. */
export function AddPipeline({ entity }: { entity: Entity }) {
  const t = useTexts();
  const templateHref = useTemplateHref(entity);
  const steps = [
    {
      id: 'document',
      code: minimalDocument(toName(entity.metadata.name) || 'main'),
    },
    { id: 'annotation', code: ANNOTATION },
  ] as const;
  return (
    <Card>
      <CardBody>
        <div className={styles.guide}>
          <Text as="h2" variant="title-x-small" weight="bold">
            {t('addPipeline.title')}
          </Text>
          <Hint>{t('addPipeline.intro')}</Hint>
          {templateHref && (
            <>
              <div>
                <ButtonLink variant="primary" href={templateHref}>
                  {t('addPipeline.template')}
                </ButtonLink>
              </div>
              <Hint>{t('addPipeline.manually')}</Hint>
            </>
          )}
          <ol>
            {steps.map(({ id, code }) => (
              <li key={id}>
                <Sentence text={t(`addPipeline.${id}`)} />
                <div className={styles.snippet}>
                  <pre>{code}</pre>
                  <CopyTextButton
                    text={`${code}\n`}
                    aria-label={t(`addPipeline.${id}Copy`)}
                  />
                </div>
              </li>
            ))}
            <li>{t('addPipeline.commit')}</li>
          </ol>
        </div>
      </CardBody>
    </Card>
  );
}

/** Undefined unless the app has the scaffolder and the template. */
function useTemplateHref(entity: Entity): string | undefined {
  const catalog = useApi(catalogApiRef);
  const route = useRouteRef(softwareTemplateRouteRef);
  const { data: exists } = usePolling({
    key: '',
    enabled: route !== undefined && entity.kind === 'Component',
    load: async () =>
      (await catalog.getEntityByRef({
        kind: 'template',
        namespace: TEMPLATE.namespace,
        name: TEMPLATE.templateName,
      })) !== undefined,
    interval: () => undefined,
  });
  const formData = JSON.stringify({ component: stringifyEntityRef(entity) });
  return route && exists
    ? `${route(TEMPLATE)}?${new URLSearchParams({ formData })}`
    : undefined;
}
