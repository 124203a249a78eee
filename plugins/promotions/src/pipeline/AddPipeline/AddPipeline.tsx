import { Entity, stringifyEntityRef } from '@backstage/catalog-model';
import { CopyTextButton } from '@backstage/core-components';
import { useApi } from '@backstage/core-plugin-api';
import { useRouteRef } from '@backstage/frontend-plugin-api';
import { catalogApiRef } from '@backstage/plugin-catalog-react';
import { ButtonLink, Card, CardBody, Text } from '@backstage/ui';
import { PIPELINE_REF_ANNOTATION } from '@promotions/backstage-plugin-promotions-common';
import { usePolling } from '../../data/usePolling';
import { useTexts } from '../../texts/useTexts';
import { toName } from '../../model/toName';
import { softwareTemplateRouteRef } from '../../routes';
import { Hint, Sentence } from '../../ui';
import styles from './AddPipeline.module.css';

/** The software template that ships with the plugin. */
const TEMPLATE = {
  namespace: 'default',
  templateName: 'add-promotions-pipeline',
};

const ANNOTATION = `metadata:
  annotations:
    ${PIPELINE_REF_ANNOTATION}: dir:.`;

const TEMPLATE_ANNOTATION = `metadata:
  annotations:
    promotions/pipeline: service`;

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
    - name: prod`;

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
            id="command"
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
          <Snippet id="pipelineTemplate" code={TEMPLATE_ANNOTATION} />
          {heading('recipe')}
          <Hint>
            <Sentence text={t('addPipeline.recipeIntro')} />
          </Hint>
          <ol>
            <li>
              <Snippet id="document" code={recipe(toName(name) || 'main')} />
            </li>
            <li>
              <Snippet id="annotation" code={ANNOTATION} />
            </li>
            <li>{t('addPipeline.commit')}</li>
          </ol>
        </div>
      </CardBody>
    </Card>
  );
}

function Snippet(props: {
  id: 'command' | 'pipelineTemplate' | 'document' | 'annotation';
  code: string;
}) {
  const { id, code } = props;
  const t = useTexts();
  return (
    <div>
      <Sentence text={t(`addPipeline.${id}`)} />
      <div className={styles.snippet}>
        <pre>{code}</pre>
        <CopyTextButton
          text={id === 'command' ? code : `${code}\n`}
          aria-label={t(`addPipeline.${id}Copy`)}
        />
      </div>
    </div>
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
