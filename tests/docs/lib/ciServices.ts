import { Body, Endpoint, Schemas } from '@promotions/testkit/github';
import { RecordedRequest, TestResponse } from '@promotions/testkit/net';

export interface Job {
  state:
    'queued' | 'running' | 'stopping' | 'succeeded' | 'failed' | 'canceled';
  inputs: unknown;
}

/** The simulated API of a CI service. Sources: docs/contributing/assumptions.md. */
interface CiService {
  /** The origin in the recipe. */
  origin: string;
  isAuthorized(request: RecordedRequest, token: string): boolean;
  respond(request: RecordedRequest, ci: Jobs): TestResponse | undefined;
}

/** Larger than 32 bits, as GitHub's run IDs are. */
const FIRST_ID = 30_433_642_001;

export class Jobs {
  readonly all: Job[] = [];
  url = '';
  /** The state of the next job. */
  startsAs: Job['state'] = 'running';
  /** On GitLab, whether the job `deploy` has `when: manual`. */
  isManual = false;
  /** On Jenkins, the parameters that the job declares, with their defaults. */
  parameters: Record<string, string | boolean> = { version: 'latest' };

  start(inputs: unknown): number {
    return FIRST_ID + this.all.push({ state: this.startsAs, inputs }) - 1;
  }

  get(id: string): Job {
    return this.all[Number(id) - FIRST_ID];
  }

  cancel(id: string) {
    this.get(id).state = 'stopping';
  }

  pageOf(id: number | string): string {
    return `${this.url}/page/${Number(id) - FIRST_ID + 1}`;
  }
}

const json = (body: unknown, status = 200): TestResponse => ({
  status,
  headers: { 'content-type': 'application/json' },
  body: JSON.stringify(body),
});

/** Returns the `{id}` of a request that matches the route, or `-` without one. */
function match({ method, path }: RecordedRequest, route: string) {
  const pattern = route.replace(/[?.]/g, '\\$&').replace('{id}', '(\\d+)');
  const found = new RegExp(`^${pattern}(\\?.*)?$`).exec(`${method} ${path}`);
  return found && (route.includes('{id}') ? found[1] : '-');
}

const github: CiService = {
  origin: 'https://api.github.com',
  isAuthorized: ({ headers }, token) =>
    headers.authorization === `Bearer ${token}`,
  respond(request, ci) {
    const at = (endpoint: Endpoint) =>
      match(
        request,
        endpoint
          .replace('{owner}/{repo}', 'acme/shop')
          .replace('{workflow_id}', 'deploy.yml')
          .replace('{run_id}', '{id}'),
      );
    if (
      at(
        'POST /repos/{owner}/{repo}/actions/workflows/{workflow_id}/dispatches',
      )
    ) {
      const body: Body<'actions/create-workflow-dispatch'> = JSON.parse(
        request.body,
      );
      if (body.ref !== 'main') {
        return { status: 422 };
      }
      const id = ci.start(body.inputs);
      const details: Schemas['workflow-dispatch-response'] = {
        workflow_run_id: id,
        run_url: `${ci.url}/repos/acme/shop/actions/runs/${id}`,
        html_url: ci.pageOf(id),
      };
      return body.return_run_details ? json(details) : { status: 204 };
    }
    const canceled = at(
      'POST /repos/{owner}/{repo}/actions/runs/{run_id}/cancel',
    );
    if (canceled) {
      ci.cancel(canceled);
      return json({}, 202);
    }
    const id = at('GET /repos/{owner}/{repo}/actions/runs/{run_id}');
    const runs: Record<
      Job['state'],
      Pick<Schemas['workflow-run'], 'status' | 'conclusion'>
    > = {
      queued: { status: 'queued', conclusion: null },
      running: { status: 'in_progress', conclusion: null },
      stopping: { status: 'in_progress', conclusion: null },
      succeeded: { status: 'completed', conclusion: 'success' },
      failed: { status: 'completed', conclusion: 'failure' },
      canceled: { status: 'completed', conclusion: 'cancelled' },
    };
    return id ? json(runs[ci.get(id).state]) : undefined;
  },
};

const gitlab: CiService = {
  origin: 'https://gitlab.example.com',
  isAuthorized: ({ headers }, token) => headers['private-token'] === token,
  respond(request, ci) {
    const project = '/api/v4/projects/acme%2Fshop';
    const statuses = {
      queued: 'pending',
      running: 'running',
      stopping: 'canceling',
      succeeded: 'success',
      failed: 'failed',
      canceled: 'canceled',
    };
    const pipeline = (id: string) => ({
      id: Number(id),
      status: statuses[ci.get(id).state],
      web_url: ci.pageOf(id),
    });
    if (match(request, `POST ${project}/pipeline`)) {
      const { ref, inputs } = JSON.parse(request.body);
      return ref === 'main'
        ? json(pipeline(`${ci.start(inputs)}`), 201)
        : { status: 400 };
    }
    if (match(request, `GET ${project}/pipelines/{id}/jobs`)) {
      const scope = new URL(request.path, ci.url).searchParams.get('scope');
      const jobs = [
        { name: 'deploy', status: ci.isManual ? 'manual' : 'success' },
        { name: 'build', status: 'success' },
      ];
      return json(jobs.filter(({ status }) => !scope || status === scope));
    }
    const canceled = match(request, `POST ${project}/pipelines/{id}/cancel`);
    if (canceled) {
      ci.cancel(canceled);
    }
    const id = canceled ?? match(request, `GET ${project}/pipelines/{id}`);
    return id ? json(pipeline(id)) : undefined;
  },
};

const jenkins: CiService = {
  origin: 'https://jenkins.example.com',
  isAuthorized: ({ headers }, token) =>
    headers.authorization === `Basic ${token}`,
  respond(request, ci) {
    const job = '/job/shop/job/deploy';
    const { searchParams } = new URL(request.path, ci.url);
    if (match(request, `POST ${job}/buildWithParameters`)) {
      const id = ci.start(Object.fromEntries(searchParams));
      return {
        status: 201,
        headers: { location: `${ci.url}/queue/item/${id}/` },
      };
    }
    const dequeued = match(request, 'POST /queue/cancelItem?id={id}');
    if (dequeued) {
      if (ci.get(dequeued).state !== 'queued') {
        return { status: 500 };
      }
      ci.get(dequeued).state = 'canceled';
      return { status: 204 };
    }
    const item = match(request, 'GET /queue/item/{id}/api/json');
    if (item) {
      const { state } = ci.get(item);
      const cancelled = state === 'canceled';
      const executable = cancelled
        ? null
        : { number: Number(item), url: ci.pageOf(item) };
      return json(
        state === 'queued'
          ? { why: 'Waiting for an executor' }
          : { cancelled, executable },
      );
    }
    const stopped = match(request, `POST ${job}/{id}/stop`);
    if (stopped) {
      ci.cancel(stopped);
      return { status: 302, headers: { location: '.' } };
    }
    if (match(request, `GET ${job}/{id}/`)) {
      return { body: '<html></html>' };
    }
    const id = match(request, `GET ${job}/{id}/api/json`);
    const results: Partial<Record<Job['state'], string>> = {
      succeeded: 'SUCCESS',
      failed: 'FAILURE',
      canceled: 'ABORTED',
    };
    if (!id) {
      return undefined;
    }
    const { state, inputs } = ci.get(id);
    const parameters = Object.entries(ci.parameters).map(([name, fallback]) => {
      const value = (inputs as Record<string, string>)[name] ?? fallback;
      const isBoolean = typeof fallback === 'boolean';
      return { name, value: isBoolean ? `${value}` === 'true' : value };
    });
    return json({
      building: !results[state],
      result: results[state] ?? null,
      ...(searchParams.get('tree')?.includes('actions[parameters[') && {
        actions: [{ _class: 'hudson.model.CauseAction' }, {}, { parameters }],
      }),
    });
  },
};

/** By the name of the bundle. */
export const CI_SERVICES = {
  'github-actions': github,
  'gitlab-ci': gitlab,
  jenkins,
};
