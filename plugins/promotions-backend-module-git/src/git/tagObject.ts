import { TerminalError } from '@promotions/backstage-plugin-promotions-node';
import { Identity, signature } from './identity';
import { WorkRepository } from './WorkRepository';

/**
 * Creates an annotated tag object. Its hash depends only on the options, so a
 * retry produces the same tag.
 *
 * @returns the hash of the tag object
 */
export async function createTagObject(
  repository: WorkRepository,
  options: {
    tag: string;
    commit: string;
    message: string;
    tagger: Identity;
    date: string;
  },
): Promise<string> {
  const { tag, commit, message, tagger, date } = options;
  if (!message.trim()) {
    throw new TerminalError('The tag message must not be empty.');
  }
  return repository.output(['mktag'], {
    input: [
      `object ${commit}`,
      'type commit',
      `tag ${tag}`,
      `tagger ${signature(tagger, date)}`,
      '',
      `${message.trim()}\n`,
    ].join('\n'),
  });
}
