import { useRef, useState } from 'react';
import { useNavigate, useSearchParams } from 'react-router-dom';
import { Button } from '@backstage/ui';
import { useInbox } from './useInbox';
import { useTexts } from '../../texts/useTexts';
import { inboxKey } from './inbox';
import { CardSection, Empty, Loading, Problem } from '../../ui';
import { RequestDialog } from '../RequestView';
import { InboxRow } from './InboxRow';
import shared from '../../ui/shared.module.css';

const PAGE_SIZE = 20;

/**
 * Lists the approvals that are waiting for the signed-in user. The query
 * parameters, as in the links of notifications, open a request.
 */
export function ApprovalsPage() {
  const t = useTexts();
  const [limit, setLimit] = useState(PAGE_SIZE);
  const [params, setParams] = useSearchParams();
  const { pipeline, stage, freight } = Object.fromEntries(params);
  const { data, error, loading, refresh } = useInbox();
  const navigate = useNavigate();
  // A request that was opened from the list has its own history entry.
  const followsList = useRef(false);
  followsList.current ||= !freight;
  const close = () => {
    if (followsList.current) {
      followsList.current = false;
      navigate(-1);
    } else {
      setParams({}, { replace: true });
    }
  };
  return (
    <>
      {loading && <Loading heights={[56, 56]} />}
      {error && <Problem error={error} onRetry={refresh} />}
      {data?.items.length === 0 && (
        <Empty title={t('inbox.empty')} hint={t('inbox.emptyHint')} />
      )}
      {data && data.items.length > 0 && (
        <CardSection
          title={t('inbox.title')}
          note={`${data.items.length}${data.more ? '+' : ''}`}
        >
          <ul className={shared.plainList}>
            {data.items.slice(0, limit).map(item => (
              <InboxRow key={inboxKey(item)} item={item} />
            ))}
          </ul>
        </CardSection>
      )}
      {pipeline && stage && freight && (
        <RequestDialog
          subject={{ pipelineId: pipeline, stage, freight: [freight] }}
          linksToPipeline
          onChanged={refresh}
          onClose={close}
        />
      )}
      {data && limit < data.items.length && (
        <Button variant="secondary" onPress={() => setLimit(limit + PAGE_SIZE)}>
          {t('inbox.more')}
        </Button>
      )}
    </>
  );
}
