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
 * Compares a version with the one that the stage's targets were given. If they
 * already have this version, as after drift, compares it with the version that
 * the promotion overwrites in git.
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
