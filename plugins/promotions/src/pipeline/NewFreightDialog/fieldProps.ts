import { ArtifactInput } from '@promotions/backstage-plugin-promotions-common';

/** The fields of the dialog report their artifacts whenever they change. */
export interface ArtifactFieldsProps {
  onChange(artifacts: ArtifactInput[]): void;
}
