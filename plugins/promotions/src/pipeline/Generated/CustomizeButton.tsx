import { useState } from 'react';
import { Button } from '@backstage/ui';
import { DEFAULT_PIPELINE_FILE } from '@promotions/backstage-plugin-promotions-common';
import { useTexts } from '../../texts/useTexts';
import { Dialog, Hint } from '../../ui';
import { saveFile } from '../../ui/saveFile';
import { DocumentSteps } from '../AddPipeline';
import shared from '../../ui/shared.module.css';

/** Offers a generated document as the start of the team's own. */
export function CustomizeButton({ document }: { document: string }) {
  const t = useTexts();
  const [isOpen, setOpen] = useState(false);
  const download = () =>
    saveFile(
      DEFAULT_PIPELINE_FILE,
      new Blob([document], { type: 'application/yaml' }),
    );
  return (
    <>
      <Button size="small" variant="secondary" onPress={() => setOpen(true)}>
        {t('generated.open')}
      </Button>
      {isOpen && (
        <Dialog
          width={720}
          title={t('generated.title')}
          closeLabel={t('generated.close')}
          onClose={() => setOpen(false)}
          actions={
            <Button onPress={download}>{t('generated.download')}</Button>
          }
        >
          <div className={shared.stack}>
            <Hint>{t('generated.intro')}</Hint>
            <DocumentSteps
              document={document}
              lastStep={t('generated.commit')}
            />
          </div>
        </Dialog>
      )}
    </>
  );
}
