import {
  PromotionsApi,
  Train,
  TrainMember,
} from '@promotions/backstage-plugin-promotions-common';
import { nameVersions } from './versions';

/** Titles and commit subjects are users' text, and must not become links, HTML or mentions of Markdown. */
function escapeMarkdown(text: string): string {
  return text.replace(/[\\`*_[\]<>#|~&@]/g, '\\$&').replace(/\s+/g, ' ');
}

/** Writes the versions and commits of a train's members as Markdown. */
export async function writeReleaseNotes(
  api: PromotionsApi,
  train: Train,
  nameOf: (member: TrainMember) => string,
): Promise<string> {
  const parts = [
    `# ${escapeMarkdown(train.title)}`,
    train.reason && escapeMarkdown(train.reason),
  ];
  for (const member of train.members.filter(
    it => it.state !== 'leftOut' && it.state !== 'withdrawn',
  )) {
    const versions = [member.replaces, member.freight]
      .map(nameVersions)
      .filter(Boolean);
    parts.push(
      `## ${escapeMarkdown(`${nameOf(member)}: ${versions.join(' → ')}`)}`,
      (await listCommits(api, member)).join('\n'),
    );
  }
  return `${parts.filter(Boolean).join('\n\n')}\n`;
}

async function listCommits(
  api: PromotionsApi,
  { pipeline, freight, replaces }: TrainMember,
): Promise<string[]> {
  const changes = await Promise.all(
    freight.flatMap(({ id: to, origin }) => {
      const from = replaces.find(it => it.origin === origin)?.id;
      return from ? api.compareFreight(pipeline.id, { from, to }) : [];
    }),
  );
  const lines = changes
    .flatMap(it => it.repositories)
    .flatMap(({ commits, message, more }) => [
      ...commits.map(
        ({ subject, commit }) =>
          `- ${escapeMarkdown(subject)} (${commit.slice(0, 7)})`,
      ),
      ...(more ? ['- …'] : []),
      ...(message ? [`- _${escapeMarkdown(message)}_`] : []),
    ]);
  return [...new Set(lines)];
}
