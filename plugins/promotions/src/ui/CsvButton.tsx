import GetAppIcon from '@material-ui/icons/GetApp';
import { Button } from '@backstage/ui';
import {
  CsvRows,
  toCsv,
} from '@promotions/backstage-plugin-promotions-common/pages';
import { useAction } from '../data/useAction';
import { useTexts } from '../texts/useTexts';
import { saveFile } from './saveFile';
import { ActionError } from './ActionError';

/** Excel needs this to detect UTF-8. */
const BYTE_ORDER_MARK = '\uFEFF';

/** Downloads rows as `<name>.csv`. Never saves a partial export. */
export function CsvButton(props: {
  name: string;
  rows(): CsvRows | Promise<CsvRows>;
}) {
  const t = useTexts();
  const { busy, error, run } = useAction();
  async function save() {
    const csv = toCsv(await props.rows());
    saveFile(
      `${props.name}.csv`,
      new Blob([BYTE_ORDER_MARK, csv], { type: 'text/csv;charset=utf-8' }),
    );
  }
  return (
    <>
      <Button
        variant="tertiary"
        iconStart={<GetAppIcon />}
        isPending={busy}
        onPress={() => run(save)}
      >
        {t('csv.export')}
      </Button>
      <ActionError error={error} title={t('csv.failed')} />
    </>
  );
}
