import { ImageValue, isPlaceholder, lastSegment } from './imageValues';
import { Manifest } from './Manifests';

/** A place in the repository where a promotion can write a version. */
export interface VersionField extends ImageValue {
  /** The file, or the folder of the overlay that it belongs to. */
  path: string;
  /** The file that a promotion changes. */
  file: string;
  /** The document that has `key`. Absent for the `images` of an overlay. */
  manifest?: Manifest;
  /** The name of the image in the overlay's resources. */
  overlayImage?: string;
  /** The tags of the overlay's containers, which can differ. */
  tags?: string[];
  /** The name of the chart, if the value is a chart's version. */
  chart?: string;
  /** Whether the value comes from a base or from the chart's defaults. */
  isInherited?: boolean;
  /** Whether it only looks like a version, under a key of no known meaning. */
  isLoose?: boolean;
}

/** Places a value in its document. */
export function toField(
  manifest: Manifest,
  value: Omit<VersionField, 'path' | 'file'>,
): VersionField {
  return { path: manifest.file, file: manifest.file, manifest, ...value };
}

/** Identifies an artifact. Environments can pull one image from different registries. */
export function nameOf(field: VersionField): string {
  const image = field.overlayImage ?? field.repository;
  const name = image ? lastSegment(image) : field.key.join('.');
  return field.chart ? `chart ${field.chart}` : name;
}

/** Whether the image is only a name that a tool such as Skaffold replaces. */
export function isAlias(field: VersionField): boolean {
  const { repository = '', tag = 'latest' } = field;
  return (
    Boolean(field.prefix ?? field.overlayImage) &&
    /^[^/]+$|[A-Z]/.test(repository) &&
    !field.digest &&
    (tag === 'latest' || isPlaceholder(tag))
  );
}
