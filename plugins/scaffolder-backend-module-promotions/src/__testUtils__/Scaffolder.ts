import { mockCredentials } from '@backstage/backend-test-utils';
import { RunningBackend } from '@promotions/testkit/backend';
import { setTimeout as sleep } from 'node:timers/promises';

export interface Task {
  status: string;
  /** Step output and errors. */
  log: string;
  output: {
    links?: Array<{ title: string; url?: string }>;
    [name: string]: unknown;
  };
}

/** A client for the scaffolder API of a running backend. */
export class Scaffolder {
  readonly #url: string;

  constructor({ baseUrl }: RunningBackend) {
    this.#url = `${baseUrl}/api/scaffolder`;
  }

  /** Runs a template to completion as a user. */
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

  /** Waits until a running task has logged the text. */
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
