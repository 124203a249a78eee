import { useState } from 'react';
import { useSearchParams } from 'react-router-dom';
import { Button } from '@backstage/ui';
import { apiLimits } from '@promotions/backstage-plugin-promotions-common';
import { useInbox } from './useInbox';
import { useCurrentUser } from '../../data/useCurrentUser';
import { useTexts } from '../../texts/useTexts';
import { inboxKey } from './inbox';
import { Empty, Loading, Problem, Section } from '../../ui';
import { Decided, DecidedLine } from './DecidedLine';
import { InboxCard } from './InboxCard';
import { NotWaiting } from './NotWaiting';
import styles from '../../ui/rules.module.css';

const PAGE_SIZE = 20;

/** Lists the approvals that are waiting for the signed-in user. */
export function ApprovalsPage() {
  const t = useTexts();
  const me = useCurrentUser();
  const [limit, setLimit] = useState(PAGE_SIZE);
  const [decided, setDecided] = useState<Decided>();
  const [params, setParams] = useSearchParams();
  const { pipeline, stage, freight } = Object.fromEntries(params);
  const linked =
    pipeline && stage && freight ? { pipeline, stage, freight } : undefined;
  const { data, error, loading, refresh } = useInbox(
    limit,
    linked && { ...linked, freight: [linked.freight] },
  );
  return (
    <>
      {decided && (
        <DecidedLine
          key={inboxKey(decided.item)}
          decided={decided}
          onChanged={refresh}
          onDismiss={() => setDecided(undefined)}
        />
      )}
      {loading && <Loading heights={[160, 160]} />}
      {error && <Problem error={error} onRetry={refresh} />}
      {data?.items.length === 0 && linked && !decided && (
        <NotWaiting {...linked} />
      )}
      {data?.items.length === 0 && !linked && (
        <Empty title={t('inbox.empty')} hint={t('inbox.emptyHint')} />
      )}
      {data && data.items.length > 0 && (
        <Section
          title={t('inbox.title')}
          note={`${data.items.length}${data.more ? '+' : ''}`}
        >
          <ul className={styles.list}>
            {data.items.map(item => (
              <li key={inboxKey(item)}>
                <InboxCard
                  item={item}
                  me={me.data?.ref}
                  onDecided={setDecided}
                  onChanged={refresh}
                />
              </li>
            ))}
          </ul>
        </Section>
      )}
      {linked && (
        <Button variant="secondary" onPress={() => setParams({})}>
          {t('inbox.all')}
        </Button>
      )}
      {data?.more && limit < apiLimits.pageSize && (
        <Button
          variant="secondary"
          onPress={() =>
            setLimit(previous =>
              Math.min(apiLimits.pageSize, previous + PAGE_SIZE),
            )
          }
        >
          {t('inbox.more')}
        </Button>
      )}
    </>
  );
}
