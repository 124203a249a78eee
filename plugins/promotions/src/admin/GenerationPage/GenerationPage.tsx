import { useApi } from '@backstage/core-plugin-api';
import { Card, CardBody } from '@backstage/ui';
import { GenerationReport } from '@promotions/backstage-plugin-promotions-common';
import { promotionsFleetApiRef } from '../../api';
import { usePolling } from '../../data/usePolling';
import { useTexts } from '../../texts/useTexts';
import {
  Hint,
  LoadState,
  Rows,
  Section,
  Sentence,
  Snippet,
  StatusBadge,
} from '../../ui';
import shared from '../../ui/shared.module.css';
import { Unmatched } from './Unmatched';

const POLL_INTERVAL_MS = 30_000;

const ARGOCD_CONFIGURATION = `promotions:
  argocd:
    instances:
      - name: main
    annotations:
      instances: [main]
      projects: ['*']
`;

const KUBERNETES_CONFIGURATION = `promotions:
  kubernetes:
    annotations:
      clusters: ['*']
      namespaces: ['*']
`;

/** Shows which entities and Applications the generated pipelines do not cover. */
export function GenerationPage() {
  const t = useTexts();
  const api = useApi(promotionsFleetApiRef);
  const report = usePolling({
    key: 'generation',
    load: () => api.getGenerationReport(),
    interval: POLL_INTERVAL_MS,
  });
  const { data } = report;
  if (!data) {
    return <LoadState of={report} heights={[120, 120]} />;
  }
  const isOn = data.instances.length > 0;
  return (
    <>
      <Section
        title={t('generationReport.title')}
        note={
          isOn
            ? t('generationReport.pipelines', { count: data.pipelines })
            : t('generationReport.off')
        }
      >
        <Hint>
          <Sentence text={t('generationReport.help')} />
        </Hint>
        {isOn ? (
          <Instances instances={data.instances} />
        ) : (
          <Card>
            <CardBody>
              <div className={shared.stack}>
                <Snippet
                  instruction={t('generationReport.turnOn')}
                  code={ARGOCD_CONFIGURATION}
                  copyLabel={t('generationReport.copy')}
                />
                <Snippet
                  instruction={t('generationReport.turnOnKubernetes')}
                  code={KUBERNETES_CONFIGURATION}
                  copyLabel={t('generationReport.copyKubernetes')}
                />
              </div>
            </CardBody>
          </Card>
        )}
      </Section>
      {isOn && <Unmatched report={data} />}
    </>
  );
}

function Instances({ instances }: Pick<GenerationReport, 'instances'>) {
  const t = useTexts();
  return (
    <Rows
      rows={instances}
      keyOf={it => `${it.isCluster} ${it.name}`}
      columns={[
        {
          heading: t('generated.instance'),
          cell: it => `${it.name} (${it.isCluster ? 'Kubernetes' : 'Argo CD'})`,
        },
        {
          heading: t('generationReport.applications'),
          cell: it =>
            it.problem && !it.applications ? undefined : it.applications,
        },
        {
          heading: t('generationReport.status'),
          cell: ({ problem, applications }) => (
            <div>
              <StatusBadge plain tone={problem ? 'warning' : 'success'}>
                {t(
                  problem
                    ? `generationReport.${
                        applications > 0 ? 'incomplete' : 'unavailable'
                      }`
                    : 'generationReport.connected',
                )}
              </StatusBadge>
              {problem && (
                <Hint>
                  <Sentence text={problem} />
                </Hint>
              )}
            </div>
          ),
        },
      ]}
    />
  );
}
