import { Entity, stringifyEntityRef } from '@backstage/catalog-model';
import { useApi } from '@backstage/core-plugin-api';
import { useRouteRef } from '@backstage/frontend-plugin-api';
import { catalogApiRef } from '@backstage/plugin-catalog-react';
import { ButtonLink, Card, CardBody, Text } from '@backstage/ui';
import { usePolling } from '../../data/usePolling';
import { useTexts } from '../../texts/useTexts';
import { toName } from '../../model/toName';
import { softwareTemplateRouteRef } from '../../routes';
import { Hint, Sentence, Snippet } from '../../ui';
import { DocumentSteps } from './DocumentSteps';
import styles from './AddPipeline.module.css';

/** The software template that ships with the plugin. */
const TEMPLATE = {
  namespace: 'default',
  templateName: 'add-promotions-pipeline',
};

const TEMPLATE_ANNOTATION = `metadata:
  annotations:
    promotions/pipeline: service
`;

const recipe = (name: string) => `apiVersion: promotions/v1alpha1
kind: Pipeline
metadata:
  name: '${name}'
spec:
  image: ghcr.io/acme/${name}
  promotion:
    strategy: commit
    repository: https://github.com/acme/gitops.git
    kustomize:
      path: ${name}/overlays/\${{ stage.name }}
    argocd:
      cluster: main
      name: ${name}-\${{ stage.name }}
  stages:
    - name: dev
    - name: staging
    - name: prod
`;

/** Explains how to add a pipeline to an entity that declares none. */
export function AddPipeline({ entity }: { entity: Entity }) {
  const t = useTexts();
  const templateHref = useTemplateHref(entity);
  const { name } = entity.metadata;
  const heading = (id: 'generate' | 'templates' | 'recipe') => (
    <Text as="h3" variant="body-large" weight="bold">
      {t(`addPipeline.${id}`)}
    </Text>
  );
  return (
    <Card>
      <CardBody>
        <div className={styles.guide}>
          <Text as="h2" variant="title-x-small" weight="bold">
            {t('addPipeline.title')}
          </Text>
          <Hint>{t('addPipeline.intro')}</Hint>
          {heading('generate')}
          <Snippet
            instruction={t('addPipeline.command')}
            copyLabel={t('addPipeline.commandCopy')}
            code={`yarn promotions init ${name} ../gitops`}
          />
          {heading('templates')}
          {templateHref && (
            <div>
              <ButtonLink variant="secondary" href={templateHref}>
                {t('addPipeline.template')}
              </ButtonLink>
            </div>
          )}
          <Snippet
            instruction={t('addPipeline.pipelineTemplate')}
            copyLabel={t('addPipeline.pipelineTemplateCopy')}
            code={TEMPLATE_ANNOTATION}
          />
          {heading('recipe')}
          <Hint>
            <Sentence text={t('addPipeline.recipeIntro')} />
          </Hint>
          <DocumentSteps
            document={recipe(toName(name) || 'main')}
            lastStep={t('addPipeline.commit')}
          />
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
  });
  const formData = JSON.stringify({ component: stringifyEntityRef(entity) });
  return route && exists
    ? `${route(TEMPLATE)}?${new URLSearchParams({ formData })}`
    : undefined;
}
