import { ServerResponse } from 'node:http';
import { html, Html, sendPage } from '../http';
import { StoredPull } from './storedPulls';

/** Shows one pull request. */
export function viewPull(
  res: ServerResponse,
  repository: string,
  pull: StoredPull,
): void {
  const { number, title, head, base, sha, comments } = pull;
  sendPage(res, {
    title: `${repository}, simulated pull request #${number}`,
    body: html`
      <p><a href="/view/${repository}">${repository}</a></p>
      <h1>#${number}: ${title}</h1>
      <p>This GitHub is simulated. The branches and the merge are real.</p>
      <p>From <code>${head}</code> into <code>${base}</code></p>
      <p>
        <a href="/view/${repository}/commit/${sha}"
          >Diff of its newest commit</a
        >
      </p>
      ${comments.map(({ body = '' }) => html`<pre>${body}</pre>`)}
      ${outcome(pull)}
    `,
  });
}

function outcome({ merged, state }: StoredPull): Html {
  if (merged) {
    return html`<p class="good">
      Merged as <code>${merged.slice(0, 12)}</code>.
    </p>`;
  }
  return state === 'open'
    ? html`<form method="post"><button>Merge</button></form>`
    : html`<p class="bad">Closed without being merged.</p>`;
}
