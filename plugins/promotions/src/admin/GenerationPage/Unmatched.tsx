import { useState } from 'react';
import { EntityRefLink } from '@backstage/plugin-catalog-react';
import { SearchField } from '@backstage/ui';
import { GenerationReport } from '@promotions/backstage-plugin-promotions-common';
import { useTexts } from '../../texts/useTexts';
import {
  applicationKey,
  ApplicationLink,
  Hint,
  PagedRows,
  Section,
  Sentence,
} from '../../ui';
import shared from '../../ui/shared.module.css';

type UnmatchedEntity = GenerationReport['entities'][number];

/** A selector that is too broad can select every Application. */
const MAX_APPLICATIONS_PER_ENTITY = 5;

/** Searchable lists of the entities and Applications that were not matched. */
export function Unmatched({ report }: { report: GenerationReport }) {
  const t = useTexts();
  const [query, setQuery] = useState('');
  const needle = query.trim().toLowerCase();
  const matches = (text: string) => text.toLowerCase().includes(needle);
  const entities = report.entities
    .filter(({ entityRef, problems, unmatched }) =>
      [entityRef, ...problems, ...unmatched.map(applicationKey)].some(matches),
    )
    .sort((a, b) => Number(a.hasPipeline) - Number(b.hasPipeline));
  const unselected = report.unselected.filter(it =>
    matches(applicationKey(it)),
  );
  const empty = (
    <Hint>
      {t(needle ? 'generationReport.noMatch' : 'generationReport.none')}
    </Hint>
  );
  return (
    <>
      <div>
        <SearchField
          aria-label={t('generationReport.search')}
          placeholder={t('generationReport.search')}
          size="small"
          value={query}
          onChange={setQuery}
        />
      </div>
      <Section
        title={t('generationReport.entities')}
        note={String(entities.length)}
      >
        {entities.length === 0 ? (
          empty
        ) : (
          <PagedRows
            rows={entities}
            keyOf={it => it.entityRef}
            columns={[
              {
                heading: t('generationReport.entity'),
                cell: it => (
                  <EntityRefLink
                    entityRef={it.entityRef}
                    defaultKind="component"
                    hideIcon
                  />
                ),
              },
              {
                heading: t('generationReport.status'),
                cell: it =>
                  t(
                    it.hasPipeline
                      ? 'generationReport.hasPipeline'
                      : 'generationReport.noPipeline',
                  ),
              },
              {
                heading: t('generated.reason'),
                cell: it => <Reasons {...it} />,
              },
            ]}
          />
        )}
      </Section>
      <Section
        title={t('generationReport.unselected')}
        note={String(unselected.length)}
      >
        {unselected.length === 0 ? (
          empty
        ) : (
          <PagedRows
            rows={unselected}
            keyOf={applicationKey}
            columns={[
              {
                heading: t('generated.application'),
                cell: it => <ApplicationLink application={it} />,
              },
              { heading: t('generated.namespace'), cell: it => it.namespace },
              { heading: t('generated.instance'), cell: it => it.instance },
            ]}
          />
        )}
      </Section>
    </>
  );
}

function Reasons({ problems, unmatched }: UnmatchedEntity) {
  const t = useTexts();
  const omitted = unmatched.length - MAX_APPLICATIONS_PER_ENTITY;
  return (
    <ul className={`${shared.plainList} ${shared.tightStack}`}>
      {problems.map(problem => (
        <li key={problem}>
          <Sentence text={problem} />
        </li>
      ))}
      {unmatched.slice(0, MAX_APPLICATIONS_PER_ENTITY).map(it => (
        <li key={applicationKey(it)}>
          <ApplicationLink application={it} />: <Sentence text={it.reason} />
        </li>
      ))}
      {omitted > 0 && <li>{t('reach.more', { number: String(omitted) })}</li>}
    </ul>
  );
}
