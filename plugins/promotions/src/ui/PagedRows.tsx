import { ComponentProps, useState } from 'react';
import { useTexts } from '../texts/useTexts';
import { LoadMore } from './LoadMore';
import { Rows } from './Rows';

const PAGE_SIZE = 25;

/** A table of a long list, with a button that adds the next rows. */
export function PagedRows<T>(props: ComponentProps<typeof Rows<T>>) {
  const t = useTexts();
  const [limit, setLimit] = useState(PAGE_SIZE);
  return (
    <>
      <Rows {...props} rows={props.rows.slice(0, limit)} />
      {limit < props.rows.length && (
        <div>
          <LoadMore
            label={t('generated.more')}
            onPress={() => setLimit(limit * 2)}
          />
        </div>
      )}
    </>
  );
}
