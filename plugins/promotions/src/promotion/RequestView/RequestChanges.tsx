import { Alert } from '@backstage/ui';
import { useTexts } from '../../texts/useTexts';
import { Hint, Section } from '../../ui';
import { FilesFold, VersionChanges } from '../Changes';
import { EachMember } from '../Decision';
import { RequestPartProps } from './props';

/** The artifacts, commits and files that a request would change. */
export function RequestChanges(props: RequestPartProps) {
  const t = useTexts();
  const { pipelineId, stage, members } = props;
  const sourceHead = props.promotion?.sourceHead;
  const [first, ...others] = members.map(({ decision }) => decision.freight);
  return (
    <Section title={t('dialog.changes')} level="h3">
      {others.length > 0 && <Hint>{t('panel.together')}</Hint>}
      {sourceHead && (
        <Alert status="warning" icon title={t('inbox.sourceHead')} />
      )}
      <EachMember members={members}>
        {({ freight }) =>
          freight && (
            <VersionChanges
              pipelineId={pipelineId}
              stage={stage}
              freight={freight}
              knownFreight={props.freight}
            />
          )
        }
      </EachMember>
      <FilesFold
        // The set selected by a policy changes when a newer member arrives.
        key={[first, ...others].join()}
        pipelineId={pipelineId}
        stage={stage.name}
        freight={first}
        sourceHead={sourceHead}
        with={others.length > 0 ? others : undefined}
      />
    </Section>
  );
}
