import {
  Answer,
  Body,
  ok,
  pageOf,
  Query,
  refuse,
} from '@promotions/testkit/github';
import { z } from 'zod';

// With the defaults that GitHub documents.
const createSchema = z.strictObject({
  ref: z.string(),
  task: z.string().default('deploy'),
  environment: z.string().default('production'),
  production_environment: z.boolean().optional(),
  payload: z.custom<Body<'repos/create-deployment'>['payload']>(),
  auto_merge: z.boolean().default(true),
  required_contexts: z.array(z.string()).optional(),
}) satisfies z.ZodType<Body<'repos/create-deployment'>>;

const statusSchema = z.strictObject({
  state: z.enum(['error', 'failure', 'inactive', 'in_progress', 'success']),
  description: z.string().max(140),
  log_url: z.url(),
  auto_inactive: z.boolean().default(true),
}) satisfies z.ZodType<Body<'repos/create-deployment-status'>>;

const listQuery = z.strictObject({
  sha: z.string().optional(),
  task: z.string().optional(),
  environment: z.string().optional(),
  per_page: z.coerce.number().max(100).optional(),
}) satisfies z.ZodType<Query<'repos/list-deployments'>>;

type Stored = z.infer<typeof createSchema> & {
  id: number;
  statuses: Array<z.infer<typeof statusSchema> & { id: number }>;
};

/** The deployments of the simulated GitHub, oldest first. */
export class FakeDeployments {
  readonly all: Stored[] = [];
  #ids = 0;

  answer({
    method,
    id,
    asked,
    body,
  }: {
    method?: string;
    id?: string;
    asked: unknown;
    body: string;
  }): Answer {
    if (id === undefined) {
      return method === 'POST' ? this.#create(body) : this.#list(asked);
    }
    const found = this.all.find(one => one.id === Number(id));
    if (!found) {
      return refuse(404, 'Not Found');
    }
    if (method === 'GET') {
      return ok([...found.statuses].reverse());
    }
    const status = { ...statusSchema.parse(JSON.parse(body)), id: ++this.#ids };
    found.statuses.push(status);
    return { status: 201, body: status };
  }

  #create(body: string): Answer {
    const created = {
      ...createSchema.parse(JSON.parse(body)),
      id: ++this.#ids,
    };
    this.all.push({ ...created, statuses: [] });
    return { status: 201, body: created };
  }

  #list(asked: unknown): Answer {
    const { sha, task, environment, ...page } = listQuery.parse(asked);
    const found = this.all.filter(
      one =>
        (!sha || one.ref === sha) &&
        (!task || one.task === task) &&
        (!environment || one.environment === environment),
    );
    return ok(pageOf(found.reverse(), page));
  }
}
