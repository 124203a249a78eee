import { useState } from 'react';
import { TextField } from '@backstage/ui';
import {
  Artifact,
  ArtifactInput,
  artifactVersion,
} from '@promotions/backstage-plugin-promotions-common';
import { useTexts } from '../../texts/useTexts';
import { ArtifactFieldsProps } from './fieldProps';

/** One text field for each artifact of an earlier version. */
export function TypedFields({
  example,
  onChange,
}: ArtifactFieldsProps & { example: Artifact[] }) {
  const t = useTexts();
  const [values, setValues] = useState(() => example.map(() => ''));
  const change = (index: number, value: string) => {
    const next = values.map((it, n) => (n === index ? value : it));
    setValues(next);
    onChange(
      example.flatMap((it, n) =>
        next[n].trim() ? withVersion(it, next[n].trim()) : [],
      ),
    );
  };
  return (
    <>
      {example.map((artifact, n) => {
        const { kind, name } = artifact;
        // The registry can supply the commit that an image was built from.
        const isOptional =
          kind === 'commit' &&
          example.some(it => it.kind === 'image' && it.name === name);
        return (
          <TextField
            key={n}
            label={t(`newFreight.artifact.${kind}`, { name })}
            description={t(`newFreight.format.${kind}`, {
              newest: artifactVersion(artifact),
            })}
            isRequired={!isOptional}
            value={values[n]}
            onChange={value => change(n, value)}
          />
        );
      })}
    </>
  );
}

/** @param text - for an image, `tag` or `tag@digest` */
export function withVersion(
  artifact:
    | Artifact
    | { kind: 'image'; name?: string; repository: string }
    | { kind: 'generic'; name: string },
  text: string,
): ArtifactInput {
  const { name } = artifact;
  if (artifact.kind === 'generic') {
    return { kind: 'generic', name, version: text };
  }
  const { kind, repository } = artifact;
  if (kind === 'image') {
    const [tag, digest] = text.split('@');
    return { kind, name, repository, tag: tag || undefined, digest };
  }
  return kind === 'chart'
    ? { kind, name, repository, version: text }
    : { kind, name, repository, commit: text };
}
