import { useMemo, useState } from 'react';
import { Button, Select, Text } from '@backstage/ui';
import { Freight } from '@promotions/backstage-plugin-promotions-common';
import { freightVersions } from '@promotions/backstage-plugin-promotions-common/pages';
import { LiveBoard } from '../board/useBoard';
import { useComparison } from '../../promotion/Changes/useChanges';
import { useTexts } from '../../texts/useTexts';
import { isOlder } from '../../model/artifactChanges';
import { releaseNotes } from './releaseNotes';
import { ChangesTable, Commits } from '../../promotion/Changes';
import { Dialog, Fold } from '../../ui';
import styles from './CompareDialog.module.css';

interface CompareDialogProps {
  pipelineId: string;
  live: LiveBoard;
  freight: Freight;
  /** The loaded versions to compare with, newest first. At least one. */
  others: Freight[];
  onClose(): void;
}

/** Shows what changed between two versions, from the older to the newer. */
export function CompareDialog(props: CompareDialogProps) {
  const t = useTexts();
  const { pipelineId, live, freight, others } = props;
  const [otherId, setOtherId] = useState(
    () => (others.find(it => isOlder(it, freight)) ?? others.at(-1))?.id,
  );
  const other = others.find(({ id }) => id === otherId) ?? others[0];
  const [from, to] = isOlder(other, freight)
    ? [other, freight]
    : [freight, other];
  const [fromName, toName] = freightVersions([from, to]);
  const [name, ...names] = useMemo(
    () => freightVersions([freight, ...others]),
    [freight, others],
  );
  const title = t('compare.range', { from: fromName, to: toName });
  const changes = useComparison(pipelineId, { from: from.id, to: to.id });
  const notes =
    changes.data && !changes.data.unfinished
      ? releaseNotes(t, { ...changes.data, title, from, to })
      : undefined;

  const [copy, setCopy] = useState<{ notes?: string; failed?: boolean }>({});
  const copyNotes = async (text: string) => {
    try {
      // Browsers offer the clipboard only over HTTPS, and may deny access.
      await window.navigator.clipboard.writeText(text);
      setCopy({ notes: text });
    } catch {
      setCopy({ failed: true });
    }
  };

  return (
    <Dialog
      title={t('compare.title', { freight: name })}
      width={640}
      onClose={props.onClose}
      closeLabel={t('compare.close')}
      aside={
        <Text role="status">
          {copy.failed && t('compare.copyFailed')}
          {notes && copy.notes === notes && t('compare.copied')}
        </Text>
      }
      actions={
        <Button isDisabled={!notes} onPress={() => notes && copyNotes(notes)}>
          {t('compare.copy')}
        </Button>
      }
    >
      <div className={styles.body}>
        <Select
          label={t('compare.other')}
          value={other.id}
          onChange={id => setOtherId(String(id))}
          options={others.map(({ id }, index) => ({
            value: id,
            label: names[index],
          }))}
        />
        {live.hasOlder && (
          <Button
            size="small"
            variant="tertiary"
            isPending={live.loadingOlder}
            onPress={live.loadOlder}
          >
            {t('freight.loadOlder')}
          </Button>
        )}
        <Text as="h3" weight="bold">
          {title}
        </Text>
        <Commits changes={changes} />
        <ChangesTable from={from} to={to} names={[fromName, toName]} />
        {notes && (
          <Fold title={t('compare.markdown')} open={copy.failed}>
            <pre className={styles.markdown}>{notes}</pre>
          </Fold>
        )}
      </div>
    </Dialog>
  );
}
