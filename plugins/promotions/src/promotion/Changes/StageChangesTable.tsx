import {
  BoardStage,
  Freight,
} from '@promotions/backstage-plugin-promotions-common';
import {
  mergeHeld,
  replacedVersion,
} from '@promotions/backstage-plugin-promotions-common/pages';
import { useTexts } from '../../texts/useTexts';
import { ChangesTable } from './ChangesTable';

/**
 * Compares a version with what a stage was given. If it already has it, as
 * after drift, compares it with what the promotion overwrites in git.
 */
export function StageChangesTable(props: {
  stage: BoardStage;
  freight: Freight;
  knownFreight: readonly Freight[];
}) {
  const t = useTexts();
  const { stage, freight, knownFreight } = props;
  const { serving, desired = [], current } = stage;
  const given = replacedVersion(serving?.given, freight, knownFreight);
  const inGit = mergeHeld(desired.filter(({ error }) => !error));
  const stored = inGit ?? { freight: current.map(it => it.freight) };
  const overwritten = replacedVersion(stored, freight, knownFreight);
  return given?.id === freight.id && (overwritten || inGit?.value) ? (
    <ChangesTable
      from={overwritten}
      fromValue={inGit?.value}
      to={freight}
      names={[t(inGit ? 'facts.desired' : 'facts.promoted'), t('dialog.then')]}
    />
  ) : (
    <ChangesTable from={given} fromValue={serving?.given.value} to={freight} />
  );
}
