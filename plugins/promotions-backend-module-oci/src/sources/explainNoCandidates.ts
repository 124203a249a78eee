import { LeftOut } from '@promotions/backstage-plugin-promotions-common/internal';
import { Selection } from './config';

export function explainNoCandidates(
  tags: string[],
  { select, regex, constraint = '*' }: Selection,
  leftOut: LeftOut[],
): string {
  if (tags.length === 0) {
    return 'The repository has no tags yet.';
  }
  const summary = `No tag matches; the repository has ${
    tags.length
  }, such as ${tags.at(-1)}.`;
  if (regex !== undefined || select === 'numeric') {
    return `${summary} ${
      leftOut.find(({ name }) => name === tags.at(-1))?.reason
    }`;
  }
  return select === 'semver'
    ? `${summary} A tag must be a version like 1.2.3 that satisfies \`${constraint}\`, \`allow\` and \`ignore\`. Pre-releases are included only if the constraint names one, as in \`>=1.0.0-0\`.`
    : `${summary} Check \`allow\` and \`ignore\`.`;
}
