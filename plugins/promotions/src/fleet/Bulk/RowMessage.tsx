import {
  BulkRow,
  Requirement,
} from '@promotions/backstage-plugin-promotions-common';
import {
  isOpen,
  mayNotEnter,
} from '@promotions/backstage-plugin-promotions-common/engine';
import { RequirementMessage } from '../../promotion/Decision/RequirementMessage';
import { requirementName } from '../../promotion/Decision/requirementName';
import { useTexts } from '../../texts/useTexts';
import { Hint, Notice, Sentence } from '../../ui';

/** The messages of these requirements come from a service or from the document. */
const NEEDS_TITLE: Array<Requirement['kind']> = ['check', 'expression'];

/** Explains the status of a row, with one line per open requirement. */
export function RowMessage(props: { row: BulkRow; message?: string }) {
  const t = useTexts();
  const { row, message } = props;
  const requirements = findListedRequirements(row, message);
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
      .flatMap(row => findListedRequirements(row, row.message))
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

/** Returns the open requirements, if the message is only the API's summary of them. */
function findListedRequirements(
  { decision, freight }: BulkRow,
  message?: string,
) {
  return decision &&
    freight &&
    message === mayNotEnter(freight.version, decision)
    ? decision.requirements.filter(isOpen)
    : [];
}
