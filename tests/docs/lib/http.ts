import { mockCredentials } from '@backstage/backend-test-utils';
import {
  Operation,
  operations,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { createHmac } from 'node:crypto';
import request from 'supertest';
import { ADA } from '@promotions/testkit/api';
import { Block } from './pages';
import { DocumentedApi, SECRETS } from './server';

/** A documented request, and its documented response. */
export interface Exchange {
  request: Block;
  response?: Block;
}

/**
 * Pairs the HTTP blocks of a page.
 *
 * @throws Error for a response without a request
 */
export function exchangesOf(blocks: Block[]): Exchange[] {
  const exchanges: Exchange[] = [];
  for (const block of blocks) {
    const last = exchanges.at(-1);
    if (!block.text.startsWith('HTTP/')) {
      exchanges.push({ request: block });
    } else if (last && !last.response) {
      last.response = block;
    } else {
      throw new Error(
        `${block.page}:${block.line} is a response without a request`,
      );
    }
  }
  return exchanges;
}

interface Message {
  first: string[];
  headers: Record<string, string>;
  body: string;
}

/** Matches the pipeline ID in a request. Each page uses one pipeline. */
const PIPELINE = /^\S+ \/api\/promotions\/pipelines\/(\w+)/;

const ULID = /\b[0-7][0-9A-HJKMNP-TV-Z]{25}\b/;

/** Maps the example IDs of a page to the IDs that the backend generated. */
class IdMap {
  readonly #actualIds = new Map<string, string>();

  translate(text: string): string {
    return text.replace(
      new RegExp(ULID, 'g'),
      name => this.#actualIds.get(name) ?? name,
    );
  }

  /** Pairs the IDs in both values, and returns `expected` with the actual IDs. */
  learn<T>(expected: T, actual: unknown): T {
    this.#collect(expected, actual);
    return JSON.parse(this.translate(JSON.stringify(expected)));
  }

  #collect(expected: unknown, actual: unknown) {
    if (typeof expected === 'string' && typeof actual === 'string') {
      if (
        ULID.test(expected) &&
        ULID.test(actual) &&
        !this.#actualIds.has(expected)
      ) {
        this.#actualIds.set(expected, actual);
      }
    } else if (typeof expected === 'object' && expected !== null) {
      for (const [key, value] of Object.entries(expected)) {
        this.#collect(value, (actual as Record<string, unknown> | null)?.[key]);
      }
    }
  }
}

/** Sends the documented requests of a page, substituting the generated IDs. */
export class ExampleClient {
  readonly #ids = new IdMap();

  constructor(private readonly api: DocumentedApi) {}

  /**
   * Sends one request.
   *
   * @returns the documented response, which may omit fields, and the actual one,
   * each with its status, body and schema violations
   */
  async exchange({ request: block, response }: Exchange) {
    const [, id] = PIPELINE.exec(block.text) ?? [];
    this.#ids.learn({ id }, { id: this.api.pipelineId });
    const message = readMessage(this.#ids.translate(block.text));
    const [method, url] = message.first;
    const operation = operationOf(method, url);
    const { status, body } = await this.#send(message, operation);
    const actual = {
      status,
      body,
      problems: problemsOf(operation, status, body),
    };

    // A request without a documented response must succeed.
    if (!response) {
      const isSuccess = Object.hasOwn(operation.success, status);
      return {
        expected: { status: isSuccess ? status : 200, problems: [] },
        actual,
      };
    }
    const documented = readMessage(response.text);
    const expected = {
      status: Number(documented.first[1]),
      body: JSON.parse(documented.body || '{}') as unknown,
      problems: [],
    };
    return { expected: this.#ids.learn(expected, actual), actual };
  }

  async #send({ first, headers, body }: Message, operation: Operation) {
    const call = request(this.api.app)[operation.method](first[1]);
    const allHeaders = { ...headers };
    if (operation.access === 'signature') {
      const { at } = JSON.parse(body) as { at: string };
      this.api.setNow(new Date(at));
      const secret = SECRETS[headers['x-promotions-sender']];
      allHeaders['x-signature'] = `sha256=${createHmac('sha256', secret)
        .update(body)
        .digest('hex')}`;
    } else if (operation.access === 'credentials') {
      allHeaders.authorization = mockCredentials.user.header(userIn(headers));
    }
    return call.set(allHeaders).send(body || undefined);
  }
}

/** Returns the user that a token such as `Bearer $BEN` names. Defaults to Ada. */
function userIn({ authorization = '' }: Record<string, string>): string {
  const [, name] = /^Bearer \$([A-Z]+)$/.exec(authorization) ?? [];
  return name ? `user:default/${name.toLowerCase()}` : ADA;
}

/** @throws Error if no route matches */
function operationOf(method: string, url: string): Operation {
  const path = new URL(url, 'http://localhost').pathname;
  const found = Object.values<Operation>(operations).find(
    operation =>
      operation.method === method.toLowerCase() &&
      new RegExp(
        `^/api/promotions${operation.path.replace(/\{\w+\}/g, '[^/]+')}$`,
      ).test(path),
  );
  if (!found) {
    throw new Error(`Unknown route: ${method} ${url}`);
  }
  return found;
}

function problemsOf(
  { success, result, conflict }: Operation,
  status: number,
  body: unknown,
): string[] {
  const schema = Object.hasOwn(success, status) ? result : conflict;
  const parsed = schema?.safeParse(body);
  return parsed?.error?.issues.map(({ message }) => message) ?? [];
}

function readMessage(text: string): Message {
  const [head, ...rest] = text.split('\n\n');
  const [first, ...lines] = head.split('\n');
  return {
    first: first.split(' '),
    headers: Object.fromEntries(
      lines.map(line => {
        const [name, ...value] = line.split(':');
        return [name.toLowerCase(), value.join(':').trim()];
      }),
    ),
    body: rest.join('\n\n').trim(),
  };
}
