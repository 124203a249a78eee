import { BoardStage } from '@promotions/backstage-plugin-promotions-common';
import { findingsOf } from '@promotions/backstage-plugin-promotions-common/pages';
import { useTexts } from '../../texts/useTexts';
import { Hint, Section, Sentence } from '../../ui';
import manual from './manual.json';
import styles from './Now.module.css';

/**
 * Shows the manual's sections about the findings of a stage. An app has no copy
 * of the manual, so `yarn docs:reference` extracts them into `manual.json`.
 */
export function HelpTab({ stage }: { stage: BoardStage }) {
  const t = useTexts();
  const findings = findingsOf(stage);
  const sections = findings.map(({ kind }) =>
    manual.find(({ kinds }) => kinds.includes(kind)),
  );
  return (
    <>
      {!sections[0] && (
        <Hint>{t('panel.noHelp', { label: findings[0].label })}</Hint>
      )}
      {[...new Set(sections)].map(
        section =>
          section && (
            <Section key={section.title} title={section.title} level="h3">
              {section.paragraphs.map(text => (
                <p key={text} className={styles.situation}>
                  <Sentence text={text} />
                </p>
              ))}
            </Section>
          ),
      )}
    </>
  );
}
