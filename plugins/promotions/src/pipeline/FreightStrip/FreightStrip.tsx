import { ReactNode, useMemo, useState } from 'react';
import {
  Button,
  Card,
  CardBody,
  SearchField,
  Select,
  Text,
} from '@backstage/ui';
import { Board } from '@promotions/backstage-plugin-promotions-common';
import { LiveBoard } from '../board/useBoard';
import { useFreightSearch } from './useFreightSearch';
import { isGenerated } from '../../model/generated';
import { useTexts } from '../../texts/useTexts';
import { exactFirst, matchesFreight } from './freightSearch';
import { Hint, Section } from '../../ui';
import { SelectedFreight } from './SelectedFreight';
import { ExcludedVersions } from './ExcludedVersions';
import { FreightList } from './FreightList';
import { OriginNotes } from './OriginNotes';
import shared from '../../ui/shared.module.css';
import styles from './FreightStrip.module.css';

const ALL = 'all';

export interface FreightStripProps {
  board: Board;
  live: LiveBoard;
  selected?: string;
  onSelect(freight: string | undefined): void;
  /** Called after freight is rejected or a rejection is lifted. */
  onChanged(): void;
  actions?: ReactNode;
}

/** Searchable list of a pipeline's freight, newest first. */
export function FreightStrip(props: FreightStripProps) {
  const { board, live, selected, onSelect } = props;
  const t = useTexts();
  const [query, setQuery] = useState('');
  const [origin, setOrigin] = useState<string>(ALL);
  const visible = useMemo(
    () =>
      exactFirst(
        live.freight.filter(freight =>
          matchesFreight(freight, query, origin === ALL ? undefined : origin),
        ),
        query,
      ),
    [live.freight, query, origin],
  );
  const searching = useFreightSearch(live.find, query);
  const selectedFreight = selected ? live.freightById.get(selected) : undefined;
  const filters = live.freight.length > 0 && (
    <>
      {board.origins.length > 1 && (
        <Select
          aria-label={t('freight.origin')}
          size="small"
          value={origin}
          onChange={key => setOrigin(String(key ?? ALL))}
          options={[
            { value: ALL, label: t('freight.allOrigins') },
            ...board.origins.map(name => ({ value: name, label: name })),
          ]}
        />
      )}
      <SearchField
        aria-label={t('freight.search')}
        placeholder={t('freight.searchPlaceholder')}
        size="small"
        className={styles.search}
        value={query}
        onChange={setQuery}
      />
    </>
  );

  return (
    <Section
      title={t('freight.heading')}
      note={t('freight.count', {
        shown: String(visible.length),
        total: String(Math.max(board.freightTotal, live.freight.length)),
      })}
      actions={
        <>
          {filters}
          {props.actions}
        </>
      }
    >
      <OriginNotes notes={board.originNotes ?? []} />
      <ExcludedVersions board={board} />
      <Card>
        <CardBody className={shared.tightStack}>
          {visible.length > 0 ? (
            <FreightList
              // Resets the scroll position when the filter changes.
              key={`${origin} ${query}`}
              freight={visible}
              stages={board.stages}
              selected={selected}
              onSelect={onSelect}
              onEnd={live.loadOlder}
            />
          ) : (
            <NoFreight
              isGenerated={isGenerated(board.pipeline)}
              any={live.freight.length > 0}
              searching={searching}
            />
          )}
          <div className={styles.foot}>
            {selectedFreight ? (
              <SelectedFreight
                // Resets the form when the selection changes.
                key={selectedFreight.id}
                board={board}
                live={live}
                freight={selectedFreight}
                onChanged={props.onChanged}
                onClear={() => onSelect(undefined)}
              />
            ) : (
              visible.length > 0 && <Hint>{t('freight.choose')}</Hint>
            )}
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
          </div>
        </CardBody>
      </Card>
    </Section>
  );
}

function NoFreight(props: {
  isGenerated: boolean;
  any: boolean;
  searching: boolean;
}) {
  const t = useTexts();
  if (props.any) {
    return (
      <div className={styles.empty} role="status">
        <Text as="p">
          {t(props.searching ? 'freight.searching' : 'freight.noMatch')}
        </Text>
      </div>
    );
  }
  return (
    <div className={styles.empty}>
      <Text as="p" weight="bold">
        {t('freight.empty')}
      </Text>
      <Hint>
        {t(props.isGenerated ? 'generated.noVersions' : 'freight.emptyHint')}
      </Hint>
    </div>
  );
}
