import { ChangeLogEntry } from '@promotions/backstage-plugin-promotions-common';
import { useTexts } from '../../texts/useTexts';
import { useEntityName } from '../../data/useDisplayName';
import { ChangeRequestLink } from '../../promotion/Changes';
import { Actors, StatusBadge } from '../../ui';
import { OutputCommitLink } from '../../pipeline/History/PromotionOutputLinks';
import { statusOf } from './status';
import styles from './ChangeLogPage.module.css';

interface Props {
  entry: ChangeLogEntry;
}

/** Names are not linked, because the component or the stage may be gone. */
export function ChangeCell({ entry }: Props) {
  const t = useTexts();
  const entityName = useEntityName();
  const { entityRef, name = '', stage = '', pipelineName = '' } = entry;
  const versions = entry.versions?.join(', ') ?? '';
  const values = { name, stage, pipelineName, versions };
  return (
    <div className={styles.change}>
      <span>
        {entityRef && <strong>{entityName(entityRef)}: </strong>}
        {t(`changeLog.kind.${classifyChange(entry)}`, values)}
      </span>
      {entry.changeRequests?.map(request => (
        <ChangeRequestLink key={request.url} {...request} />
      ))}
      {entry.commits?.map(commit => (
        <small key={commit.commit}>
          <OutputCommitLink {...commit} orText />
        </small>
      ))}
    </div>
  );
}

function classifyChange(entry: ChangeLogEntry) {
  const { kind, actor, external, rollback, canaryAction } = entry;
  if (canaryAction) {
    return 'canaryAction';
  }
  if (external) {
    return rollback ? 'externalRollback' : 'external';
  }
  if (rollback) {
    return 'rollback';
  }
  return kind === 'outside' && actor ? 'adopted' : kind;
}

const UNMET_KINDS = ['approval', 'freeze', 'rejected'] as const;

export function AllowedBy({ entry }: Props) {
  const t = useTexts();
  const { kind, approvals = [], overrides = [], blockedMerges = [] } = entry;
  const people = (all: Array<{ by: string }>) => (
    <Actors actors={[...new Set(all.map(({ by }) => by))]} />
  );
  const unmet = UNMET_KINDS.filter(it =>
    entry.unmet?.some(gate => gate.kind === it),
  );
  if (unmet.length > 0) {
    return (
      <div>
        {unmet.map(it => (
          <div key={it}>
            <StatusBadge plain tone="warning">
              {t(`changeLog.unmet.${it}`)}
            </StatusBadge>
          </div>
        ))}
      </div>
    );
  }
  if (approvals.length + overrides.length + blockedMerges.length === 0) {
    const isWrite = ['promotion', 'task', 'outside'].includes(kind);
    return isWrite ? <small>{t('changeLog.noApproval')}</small> : null;
  }
  return (
    <div>
      {approvals.length > 0 && people(approvals)}
      {overrides.length > 0 && (
        <div>{t('changeLog.overrideBy', { people: people(overrides) })}</div>
      )}
      {blockedMerges.map(({ url, by, gates }) => (
        <StatusBadge key={url} plain tone="warning">
          {t('changeLog.blockedMerge', {
            by: by ?? t('changeLog.unknownActor'),
            gates: gates.join(', '),
          })}
        </StatusBadge>
      ))}
    </div>
  );
}

export function Status({ entry }: Props) {
  const { tone, label } = statusOf(useTexts(), entry);
  return (
    <StatusBadge plain tone={tone}>
      {label}
    </StatusBadge>
  );
}
