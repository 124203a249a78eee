import { useEffect, useState } from 'react';
import { Radio, RadioGroup, TextField } from '@backstage/ui';
import { useTexts } from '../../texts/useTexts';
import { ArtifactFieldsProps } from './fieldProps';
import { withVersion } from './TypedFields';

type Kind = 'image' | 'generic';

/** The fields of one artifact, for an origin that has neither listings nor versions. */
export function FirstArtifactFields({
  image = '',
  onChange,
}: ArtifactFieldsProps & { image?: string }) {
  const t = useTexts();
  const [kind, setKind] = useState<Kind>('image');
  const [name, setName] = useState(image);
  const [version, setVersion] = useState('');
  useEffect(() => {
    const artifact =
      kind === 'image'
        ? { kind, repository: name.trim() }
        : { kind, name: name.trim() };
    onChange([withVersion(artifact, version.trim())]);
  }, [kind, name, version, onChange]);
  return (
    <>
      {!image && (
        <RadioGroup
          label={t('newFreight.kind')}
          value={kind}
          onChange={value => setKind(value as Kind)}
        >
          <Radio value="image">{t('newFreight.image')}</Radio>
          <Radio value="generic">{t('newFreight.generic')}</Radio>
        </RadioGroup>
      )}
      <TextField
        label={t(
          kind === 'image' ? 'newFreight.repository' : 'newFreight.name',
        )}
        isRequired
        value={name}
        onChange={setName}
      />
      <TextField
        label={t(kind === 'image' ? 'newFreight.tag' : 'newFreight.version')}
        isRequired
        value={version}
        onChange={setVersion}
      />
    </>
  );
}
