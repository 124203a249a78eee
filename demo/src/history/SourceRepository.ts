import { commitIn, Repositories } from '@promotions/testkit/git';
import { Author } from '../shared/commit';
import { inMinutes } from './calendar';

const VERSION_FILE = 'src/version.txt';
const CHANGELOG = 'src/CHANGES.md';
const MINUTES_PER_COMMIT = 25;

/** Writes releases directly to a bare repository, which is faster than pushing. */
export class SourceRepository {
  constructor(
    private readonly repositories: Repositories,
    private readonly name: string,
  ) {}

  /**
   * Commits the changes over the last hours, and tags the last one. A change
   * that adds something makes it a minor release.
   */
  async release(changes: string[], author: Author) {
    const [major, minor, patch] = (await this.#read(VERSION_FILE))
      .split('.')
      .map(Number);
    const version = changes.some(change => change.startsWith('Add'))
      ? `${major}.${minor + 1}.0`
      : `${major}.${minor}.${patch + 1}`;
    const tag = `v${version}`;
    let changelog = `${await this.#read(CHANGELOG)}\n## ${version}\n\n`;
    let commit = '';
    for (const [index, subject] of changes.entries()) {
      const remaining = changes.length - index - 1;
      const date = inMinutes(-4 - remaining * MINUTES_PER_COMMIT);
      changelog += `- ${subject}.\n`;
      commit = await commitIn(this.repositories.directory(this.name), {
        base: 'main',
        branch: 'main',
        files: { [VERSION_FILE]: `${version}\n`, [CHANGELOG]: changelog },
        message: subject,
        author,
        date,
        tag: remaining === 0 ? tag : undefined,
      });
    }
    return { version, commit };
  }

  async #read(path: string): Promise<string> {
    const head = await this.repositories.resolve(this.name, 'main');
    const file = await this.repositories.file(this.name, head!, path);
    return String(file?.content);
  }
}
