import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import { fromRoot } from '../root.mjs';

/** Matches a relative Markdown link. Groups: prefix, target, suffix. */
export const LOCAL_LINK = /(\]\()(?![a-z][a-z+.-]*:|#)([^)\s]+)(\))/gi;

/**
 * Adds repository metadata to a package and turns its README's relative links
 * into URLs.
 */
export function withAddresses(content, { folder, repository }) {
  const manifest = join(content, 'package.json');
  const metadata = JSON.parse(readFileSync(manifest, 'utf8'));
  metadata.repository = {
    type: 'git',
    url: `${repository}.git`,
    directory: folder,
  };
  metadata.homepage = `${repository}#readme`;
  writeFileSync(manifest, `${JSON.stringify(metadata, null, 2)}\n`);

  const readme = join(content, 'README.md');
  const text = readFileSync(readme, 'utf8');
  writeFileSync(
    readme,
    text.replace(LOCAL_LINK, (link, before, target, after) => {
      const [path, anchor] = target.split('#');
      const file = posix.normalize(posix.join(folder, path));
      // Keep broken links, so that the check reports them.
      return existsSync(fromRoot(file))
        ? `${before}${repository}/blob/HEAD/${file}${
            anchor ? `#${anchor}` : ''
          }${after}`
        : link;
    }),
  );
}
