import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import { fromRoot } from '../root.mjs';

/** Matches a relative Markdown link or image. Groups: `!` of an image, text, target. */
export const LOCAL_LINK =
  /(!?)\[([^\]]*)\]\((?![a-z][a-z+.-]*:|#)([^)\s]+)\)/gi;

/**
 * Adds repository metadata to a package and turns its README's relative links
 * into URLs. Without a repository URL, only the text of each link remains.
 */
export function withAddresses(content, { folder, repository }) {
  if (repository) {
    const manifest = join(content, 'package.json');
    const metadata = JSON.parse(readFileSync(manifest, 'utf8'));
    metadata.repository = {
      type: 'git',
      url: `${repository}.git`,
      directory: folder,
    };
    metadata.homepage = `${repository}#readme`;
    writeFileSync(manifest, `${JSON.stringify(metadata, null, 2)}\n`);
  }

  const readme = join(content, 'README.md');
  const text = readFileSync(readme, 'utf8');
  writeFileSync(
    readme,
    text.replace(LOCAL_LINK, (link, image, label, target) => {
      const [path, anchor] = target.split('#');
      const file = posix.normalize(posix.join(folder, path));
      // Keep broken links, so that the check reports them.
      if (!existsSync(fromRoot(file))) {
        return link;
      }
      const location = anchor ? `${file}#${anchor}` : file;
      return repository
        ? `${image}[${label}](${repository}/blob/HEAD/${location})`
        : label;
    }),
  );
}
