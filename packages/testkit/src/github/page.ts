import { IncomingMessage, ServerResponse } from 'node:http';
import { handleAdmin, html, Html, sendPage, sendText } from '../http';
import { SimulatedRepository } from './SimulatedRepository';
import { StoredPull } from './storedPulls';

interface PullPage {
  /** Name of the repository. */
  name: string;
  number: number;
  transaction<T>(
    work: (repository: SimulatedRepository) => Promise<T>,
  ): Promise<T>;
}

/** Shows a pull request, or merges it on a POST. */
export async function servePullPage(
  req: IncomingMessage,
  res: ServerResponse,
  { name, number, transaction }: PullPage,
): Promise<void> {
  if (req.method === 'POST') {
    await handleAdmin(req, res, 'merge', {
      administer: () => transaction(repository => merge(repository, number)),
      pageOf: () => req.url ?? '/',
    });
  } else {
    await transaction(async repository => {
      const pull = find(repository, number);
      viewPull(res, name, { ...pull, sha: await repository.headOf(pull) });
    }).catch(error => sendText(res, 404, `${error.message}\n`));
  }
}

function find({ pulls }: SimulatedRepository, number: number): StoredPull {
  if (!pulls[number - 1]) {
    throw new Error(`There is no pull request #${number}.`);
  }
  return pulls[number - 1];
}

async function merge(
  repository: SimulatedRepository,
  number: number,
): Promise<string> {
  const { state, merged, base } = find(repository, number);
  if (!merged && state === 'closed') {
    throw new Error(`Pull request #${number} is closed. Promote again.`);
  }
  if (!merged && !(await repository.merge(number))) {
    throw new Error(
      `Pull request #${number} conflicts with "${base}". Promote again.`,
    );
  }
  return `Pull request #${number} is merged.`;
}

function viewPull(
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
      ${[pull, ...comments].map(({ body = '' }) => html`<pre>${body}</pre>`)}
      ${outcome(pull)}
    `,
  });
}

function outcome({ merged, state, draft }: StoredPull): Html {
  if (merged) {
    return html`<p class="good">
      Merged as <code>${merged.slice(0, 12)}</code>.
    </p>`;
  }
  if (state === 'open' && draft) {
    return html`<p class="bad">Draft. It cannot be merged yet.</p>`;
  }
  return state === 'open'
    ? html`<form method="post"><button>Merge</button></form>`
    : html`<p class="bad">Closed without being merged.</p>`;
}
