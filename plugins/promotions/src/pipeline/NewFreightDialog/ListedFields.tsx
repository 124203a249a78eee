import { useEffect, useState } from 'react';
import { Select } from '@backstage/ui';
import {
  Artifact,
  artifactVersion,
  Freight,
} from '@promotions/backstage-plugin-promotions-common';
import { useTexts } from '../../texts/useTexts';
import { Hint } from '../../ui';
import { ArtifactFieldsProps } from './fieldProps';

/** One list for each subscription of an origin. The newest artifacts are preselected. */
export function ListedFields({
  lists: initial,
  existing,
  onChange,
}: ArtifactFieldsProps & {
  lists: Array<{ choices: Artifact[][] }>;
  existing: readonly Freight[];
}) {
  const t = useTexts();
  // A later listing must not move the selection.
  const [lists] = useState(initial);
  const [selected, setSelected] = useState(() => lists.map(() => 0));
  useEffect(() => {
    const sets = lists.map(({ choices }, n) => choices[selected[n]]);
    // A version is named after its first artifact, so source commits come last.
    onChange([...sets.map(([it]) => it), ...sets.flatMap(it => it.slice(1))]);
  }, [lists, selected, onChange]);
  // With one list, a choice is taken if an existing version has that artifact.
  // With several lists, no choice is taken, because it can still be part of a
  // new combination.
  const isTaken = ([choice]: Artifact[]) =>
    lists.length === 1 &&
    existing.some(({ artifacts }) =>
      artifacts.some(
        it =>
          it.kind === choice.kind &&
          it.name === choice.name &&
          artifactVersion(it) === artifactVersion(choice),
      ),
    );
  return (
    <>
      {lists[0].choices.every(isTaken) && (
        <Hint>{t('newFreight.allExist')}</Hint>
      )}
      {lists.map(({ choices }, n) => {
        const [[{ kind, name }]] = choices;
        return (
          <Select
            key={n}
            label={t(`newFreight.artifact.${kind}`, { name })}
            searchable
            value={String(selected[n])}
            onChange={key =>
              setSelected(selected.map((it, i) => (i === n ? Number(key) : it)))
            }
            options={choices.map((set, index) => ({
              value: String(index),
              label: describeChoice(
                set,
                isTaken(set) && t('newFreight.exists'),
              ),
            }))}
          />
        );
      })}
    </>
  );
}

function describeChoice(set: Artifact[], mark: string | false): string {
  const subject = set.find(it => it.kind === 'commit')?.subject;
  return [artifactVersion(set[0]), mark, subject].filter(Boolean).join(' · ');
}
