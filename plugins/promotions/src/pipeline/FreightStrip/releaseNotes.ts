import {
  ArtifactChanges,
  artifactVersion,
  ChangedCommit,
  Freight,
} from '@promotions/backstage-plugin-promotions-common';
import { escapeForgeText } from '@promotions/backstage-plugin-promotions-common/pages';
import { Texts } from '../../texts/useTexts';
import { artifactChanges } from '../../model/artifactChanges';

const asText = (text: string) => escapeForgeText(text, 'markdown');

/** Returns the changes between two versions as Markdown. */
export function releaseNotes(
  t: Texts,
  notes: {
    title: string;
    from: Freight;
    to: Freight;
    repositories: ArtifactChanges[];
  },
): string {
  const artifacts = artifactChanges(notes.from, notes.to)
    .filter(({ changed }) => changed)
    .map(({ name, from, to }) => {
      const [before, after] = [from, to].map(artifact =>
        artifact ? artifactVersion(artifact) : t('dialog.nothing'),
      );
      return `- ${asText(`${name}: ${before} → ${after}`)}`;
    });
  const blocks = [
    `## ${asText(notes.title)}`,
    artifacts.join('\n'),
    ...notes.repositories.flatMap(changes => commitBlocks(t, changes)),
  ];
  return `${blocks.filter(Boolean).join('\n\n')}\n`;
}

function commitBlocks(t: Texts, changes: ArtifactChanges): string[] {
  const { artifact, direction, commits, more, message = '' } = changes;
  const count = commits.length + more;
  const summary = t(direction === 'back' ? 'ships.back' : 'ships.forward', {
    count,
  });
  return [
    count > 0
      ? `### ${asText(t('ships.of', { commits: summary, artifact }))}`
      : '',
    commits.map(commitLine).join('\n'),
    more > 0 ? t('ships.more', { count: more }) : '',
    asText(message),
  ];
}

function commitLine(commit: ChangedCommit): string {
  const { subject, author, url, changeRequest } = commit;
  const facts = [
    link(commit.commit.slice(0, 8), url),
    ...(changeRequest?.url
      ? [link(`#${changeRequest.number}`, changeRequest.url)]
      : []),
    asText(author),
  ];
  return `- ${asText(subject)} (${facts.join(', ')})`;
}

/** @param label - must not contain markup */
function link(label: string, url: string | undefined): string {
  // These characters would end the link early.
  const target = url?.replace(
    /[ ()<>\\]/g,
    character => `%${character.charCodeAt(0).toString(16).toUpperCase()}`,
  );
  return target ? `[${label}](${target})` : label;
}
