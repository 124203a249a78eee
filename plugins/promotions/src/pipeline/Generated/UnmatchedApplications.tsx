import { GeneratedDocument } from '@promotions/backstage-plugin-promotions-common';
import { useTexts } from '../../texts/useTexts';
import {
  applicationKey,
  ApplicationLink,
  PagedRows,
  Section,
  Sentence,
} from '../../ui';

/** Lists the Applications that the annotations select, and that are in no stage. */
export function UnmatchedApplications({
  unmatched,
}: Pick<GeneratedDocument, 'unmatched'>) {
  const t = useTexts();
  return unmatched.length === 0 ? null : (
    <Section title={t('generated.unmatched')} note={unmatched.length}>
      <PagedRows
        rows={unmatched}
        keyOf={it => applicationKey(it)}
        columns={[
          {
            heading: t('generated.application'),
            cell: it => <ApplicationLink application={it} />,
          },
          { heading: t('generated.instance'), cell: it => it.instance },
          {
            heading: t('generated.reason'),
            cell: it => (
              <span>
                <Sentence text={it.reason} />
              </span>
            ),
          },
        ]}
      />
    </Section>
  );
}
