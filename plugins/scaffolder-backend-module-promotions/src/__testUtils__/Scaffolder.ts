import { mockCredentials } from '@backstage/backend-test-utils';
import { RunningBackend } from '@promotions/testkit/backend';
import { setTimeout as sleep } from 'node:timers/promises';

export interface Task {
  status: string;
  /** What the steps wrote, and what was wrong. */
  log: string;
  output: {
    links?: Array<{ title: string; url?: string }>;
    [name: string]: unknown;
  };
}

/** The scaffolder of a running backend, as its pages use it. */
export class Scaffolder {
  readonly #url: string;

  constructor({ baseUrl }: RunningBackend) {
    this.#url = `${baseUrl}/api/scaffolder`;
  }

  /** Runs a template to its end, as a person. */
  async run(
    template: string,
    values: object,
    user = 'user:default/ada',
  ): Promise<Task> {
    const { id } = await this.#call(user, '/v2/tasks', {
      templateRef: `template:default/${template}`,
      values,
    });
    for (;;) {
      const { status } = await this.#call(user, `/v2/tasks/${id}`);
      if (status !== 'open' && status !== 'processing') {
        const events = await this.#call(user, `/v2/tasks/${id}/events`);
        const last = events.at(-1).body;
        return {
          status,
          log: events.map((event: any) => event.body.message).join('\n'),
          output: last.output ?? {},
        };
      }
      await sleep(100);
    }
  }

  /** Until a task that still runs has written that. */
  async untilLogged(text: string, user = 'user:default/ada'): Promise<void> {
    for (;;) {
      const { tasks } = await this.#call(user, '/v2/tasks?status=processing');
      for (const { id } of tasks) {
        const events = await this.#call(user, `/v2/tasks/${id}/events`);
        if (events.some((event: any) => event.body.message === text)) {
          return;
        }
      }
      await sleep(100);
    }
  }

  async actions(user = 'user:default/ada'): Promise<string[]> {
    const actions = await this.#call(user, '/v2/actions');
    return actions.map(({ id }: { id: string }) => id);
  }

  async #call(user: string, path: string, body?: object): Promise<any> {
    const response = await fetch(this.#url + path, {
      method: body ? 'POST' : 'GET',
      headers: {
        authorization: mockCredentials.user.header(user),
        'content-type': 'application/json',
      },
      body: body && JSON.stringify(body),
    });
    if (!response.ok) {
      throw new Error(await response.text());
    }
    return response.json();
  }
}
