import { IncomingMessage, ServerResponse } from 'node:http';
import { join } from 'node:path';
import { Repositories } from '../git';
import { answerAdmin, isForeign, readBody, sendJson, sendText } from '../http';
import { writeJson } from '../files';
import { refuse } from './answers';
import { viewPull } from './page';
import { OWNER, SimulatedPulls } from './SimulatedPulls';
import { readPulls } from './storedPulls';

const API = new RegExp(`^/api/v3/repos/${OWNER}/([^/]+)/([^?]+)(.*)$`);
const PAGE = new RegExp(`^/${OWNER}/([^/]+)/pull/(\\d+)(\\?.*)?$`);
/** Where Backstage links to, for a repository on GitHub and its commits. */
const LINK = new RegExp(`^/${OWNER}/([\\w-]+(/commit/\\w+)?)$`);

/** Serves the API and the pages of pull requests, and keeps them in their repository's folder. */
export class SimulatedGithub {
  #queue: Promise<unknown> = Promise.resolve();

  constructor(
    private readonly repositories: Repositories,
    private readonly baseUrl: string,
  ) {}

  /** Says whether the address was one of its own. */
  async serve(req: IncomingMessage, res: ServerResponse): Promise<boolean> {
    const { url = '' } = req;
    if (LINK.test(url)) {
      res.writeHead(302, { Location: url.replace(LINK, '/view/$1') }).end();
      return true;
    }
    const api = API.exec(url);
    const [, name, rest, query] = api ?? PAGE.exec(url) ?? [];
    if (!name || !this.repositories.has(name)) {
      return false;
    }
    if (api) {
      const { status, body } = await this.#api(req, name, rest, query).catch(
        error => refuse(422, error.message),
      );
      sendJson(res, status, body);
    } else if (req.method === 'POST') {
      await answerAdmin(req, res, 'merge', {
        administer: () => this.#with(name, all => merge(all, Number(rest))),
        pageOf: () => url,
      });
    } else {
      await this.#with(name, async all => {
        const pull = find(all, Number(rest));
        viewPull(res, name, { ...pull, sha: await all.headOf(pull) });
      }).catch(error => sendText(res, 404, `${error.message}\n`));
    }
    return true;
  }

  async #api(req: IncomingMessage, name: string, path: string, query: string) {
    if (isForeign(req)) {
      return refuse(403, 'Pages of other sites cannot do this.');
    }
    const asked = Object.fromEntries(new URLSearchParams(query));
    const body = await readBody(req);
    return this.#with(name, all =>
      all.answer(req.method, path.split('/'), asked, body),
    );
  }

  /** One after the other, so that nothing is closed while it is merged. */
  #with<T>(
    name: string,
    work: (all: SimulatedPulls) => Promise<T>,
  ): Promise<T> {
    const directory = this.repositories.directory(name);
    const pageUrl = `${this.baseUrl}/${OWNER}/${name}`;
    const file = join(directory, 'pulls.json');
    const done = this.#queue.then(async () => {
      const pulls = await readPulls(file);
      const before = JSON.stringify(pulls);
      const result = await work(
        new SimulatedPulls({ directory, pageUrl }, pulls),
      );
      if (JSON.stringify(pulls) !== before) {
        await writeJson(file, pulls);
      }
      return result;
    });
    this.#queue = done.catch(() => {});
    return done;
  }
}

function find({ pulls }: SimulatedPulls, number: number) {
  if (!pulls[number - 1]) {
    throw new Error(`There is no pull request #${number}.`);
  }
  return pulls[number - 1];
}

async function merge(all: SimulatedPulls, number: number): Promise<string> {
  const { state, merged, base } = find(all, number);
  if (!merged && state === 'closed') {
    throw new Error(`Pull request #${number} is closed. Promote again.`);
  }
  if (!merged && !(await all.merge(number))) {
    throw new Error(
      `Pull request #${number} conflicts with "${base}". Promote again.`,
    );
  }
  return `Pull request #${number} is merged.`;
}
