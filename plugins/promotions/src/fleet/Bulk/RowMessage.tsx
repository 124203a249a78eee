import {
  BulkRow,
  Requirement,
} from '@promotions/backstage-plugin-promotions-common';
import { RequirementMessage } from '../../promotion/Decision/RequirementMessage';
import { requirementName } from '../../promotion/Decision/requirementName';
import { useTexts } from '../../texts/useTexts';
import { Hint, Notice, Sentence } from '../../ui';
import { BulkResult } from './useBulkRun';

/**
 * Kinds whose message is prefixed with the requirement's name. The message
 * comes from an external service or from the document, so it may not identify
 * the requirement.
 */
const NEEDS_TITLE: Array<Requirement['kind']> = ['check', 'expression'];

/** Explains the status of a row, with one line per open requirement. */
export function RowMessage(props: { row: BulkRow; result?: BulkResult }) {
  const t = useTexts();
  const { row, result } = props;
  const { message } = result?.promotion?.outcome ?? result ?? row;
  const requirements = result ? [] : findListedRequirements(row);
  if (requirements.length > 0) {
    return (
      <>
        {requirements.map(it => (
          <Hint key={it.id}>
            {NEEDS_TITLE.includes(it.kind) && `${requirementName(it)}: `}
            {it.kind === 'freeze' ? (
              t('matrix.frozenBy', { name: requirementName(it) })
            ) : (
              <RequirementMessage requirement={it} />
            )}
          </Hint>
        ))}
      </>
    );
  }
  const gates = row.gates?.map(id => {
    const gate = row.decision?.requirements.find(it => it.id === id);
    return gate ? requirementName(gate) : id;
  });
  const text =
    message ?? (gates && t('bulk.gates', { gates: gates.join(', ') }));
  return text ? (
    <Hint>
      <Sentence text={text} />
    </Hint>
  ) : null;
}

/** Describes each freeze once, however many rows it blocks. */
export function FreezeNotices({ rows }: { rows: BulkRow[] }) {
  const freezes = new Map(
    rows
      .flatMap(findListedRequirements)
      .filter(({ kind }) => kind === 'freeze')
      .map(it => [it.id, it]),
  );
  return (
    <>
      {[...freezes.values()].map(it => (
        <Notice key={it.id} tone="info">
          <span>
            <RequirementMessage requirement={it} />
          </span>
        </Notice>
      ))}
    </>
  );
}

/** Returns the open requirements, if they are the reason for the row's status. */
function findListedRequirements({ decision, openRequirements }: BulkRow) {
  return (decision?.requirements ?? []).filter(({ id }) =>
    openRequirements?.includes(id),
  );
}
