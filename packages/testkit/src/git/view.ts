import { ServerResponse } from 'node:http';
import { html, Html, sendPage, sendText } from '../http';
import { Repositories } from './Repositories';

/** Renders the list of repositories. */
export async function viewIndex(
  res: ServerResponse,
  repositories: Repositories,
): Promise<void> {
  const names = await repositories.list();
  sendPage(res, {
    title: 'Git repositories of the demo',
    body: html`
      <h1>Git repositories of the demo</h1>
      <p>
        These repositories are real. They were created at the first start of the
        demo.
      </p>
      <ul>
        ${names.map(
          name =>
            html`<li>
              <a href="/view/${name}">${name}</a>
              <code class="quiet">git clone …/git/${name}.git</code>
            </li>`,
        )}
      </ul>
    `,
  });
}

/** Renders the latest commits and the files of a branch. */
export async function viewRepository(
  res: ServerResponse,
  repositories: Repositories,
  name: string,
  branch: string,
): Promise<void> {
  const head = await repositories.resolve(name, branch);
  if (!head) {
    sendText(res, 404, `${name} has no branch "${branch}".\n`);
    return;
  }
  const [commits, paths] = await Promise.all([
    repositories.log(name, head),
    repositories.paths(name, head),
  ]);
  sendPage(res, {
    title: `${name}, branch ${branch}`,
    body: html`
      <p><a href="/">All repositories</a></p>
      <h1>${name}</h1>
      <p>Branch <code>${branch}</code> at <code>${head.slice(0, 12)}</code></p>
      <h2>Commits</h2>
      <div class="table">
        <table>
          <thead>
            <tr>
              <th>Commit</th>
              <th>Subject</th>
              <th>Author</th>
              <th>Date</th>
            </tr>
          </thead>
          <tbody>
            ${commits.map(
              ({ hash, subject, author, date }) =>
                html`<tr>
                  <td>
                    <a href="/view/${name}/commit/${hash}"
                      ><code>${hash.slice(0, 12)}</code></a
                    >
                  </td>
                  <td>${subject}</td>
                  <td>${author}</td>
                  <td>${date}</td>
                </tr>`,
            )}
          </tbody>
        </table>
      </div>
      <h2>Files</h2>
      <ul>
        ${paths.map(
          path =>
            html`<li>
              <a href="/raw/${name}/${branch}/${path}"><code>${path}</code></a>
            </li>`,
        )}
      </ul>
    `,
  });
}

/** Renders a commit, or the commits of a range `from...to`, with diffs. */
export async function viewCommit(
  res: ServerResponse,
  repositories: Repositories,
  name: string,
  revision: string,
): Promise<void> {
  const text = await repositories.show(name, revision.replace('...', '..'));
  if (text === undefined) {
    sendText(res, 404, `${name} has no commit ${revision}.\n`);
    return;
  }
  const short = revision.replace(/(\w{12})\w+/g, '$1');
  const title = `${revision.includes('...') ? 'Commits' : 'Commit'} ${short}`;
  sendPage(res, {
    title: `${name}: ${title}`,
    body: html`
      <p><a href="/view/${name}">${name}</a></p>
      <h1>${title}</h1>
      <pre>${text.split('\n').map(highlightLine)}</pre>
    `,
  });
}

function highlightLine(line: string): Html {
  if (/^\+(?!\+\+ )/.test(line)) {
    return html`<ins>${line}</ins>${'\n'}`;
  }
  if (/^-(?!-- )/.test(line)) {
    return html`<del>${line}</del>${'\n'}`;
  }
  return html`${line}${'\n'}`;
}
