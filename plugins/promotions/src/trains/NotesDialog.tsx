import { useApi } from '@backstage/core-plugin-api';
import { Train } from '@promotions/backstage-plugin-promotions-common';
import { promotionsApiRef } from '../api';
import { usePolling } from '../data/usePolling';
import { useTexts } from '../texts/useTexts';
import { Dialog, LoadState, Snippet } from '../ui';
import { useRowName } from './planColumns';
import { writeReleaseNotes } from './releaseNotes';

export function NotesDialog({
  train,
  onClose,
}: {
  train: Train;
  onClose(): void;
}) {
  const t = useTexts();
  const api = useApi(promotionsApiRef);
  const nameOf = useRowName();
  const notes = usePolling({
    key: train.id,
    load: () => writeReleaseNotes(api, train, nameOf),
  });
  return (
    <Dialog
      title={t('train.notes.label')}
      width={720}
      onClose={onClose}
      closeLabel={t('train.notes.close')}
      actions={null}
    >
      <LoadState of={notes} heights={[160]} />
      {notes.data && (
        <Snippet
          instruction={t('train.notes.help')}
          code={notes.data}
          copyLabel={t('train.notes.copy')}
        />
      )}
    </Dialog>
  );
}
