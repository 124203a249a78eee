import { parse } from 'yaml';
import { goExpression } from './goExpression';
import { goTemplate } from './goTemplate';
import { assertOurs, ClusterObject, find, Notification } from './kubernetes';

/**
 * The notifications controller of Argo CD with the ConfigMap and the
 * Application of the page. As that one does, it remembers what it has sent: what
 * has a `oncePer` is never sent again, and anything else once it was not taken in.
 */
export class ArgoCdNotifications {
  readonly #application: ClusterObject;
  readonly #sent = new Set<string>();

  constructor(
    private readonly objects: ClusterObject[],
    private readonly secrets: Record<string, string>,
  ) {
    this.#application = find(objects, 'Application');
  }

  /**
   * Looks at the Application, as at each of its changes and every minute.
   *
   * @param send - resolves to the status of the answer
   */
  async process(
    status: Record<string, unknown>,
    now: Date,
    send: (notification: Notification) => Promise<number>,
  ): Promise<void> {
    const { data = {} } = find(
      this.objects,
      'ConfigMap',
      'argocd-notifications-cm',
    );
    const app = { ...this.#application, status };
    const { trigger, service } = this.#subscription();
    const conditions: Array<{
      when: string;
      oncePer?: string;
      send: string[];
    }> = parse(data[`trigger.${trigger}`]);
    for (const [
      index,
      { when, oncePer, send: names },
    ] of conditions.entries()) {
      if (goExpression(when, { app }) !== true) {
        this.#sent.delete(`${index}`);
        continue;
      }
      const key = oncePer
        ? `${index} ${goExpression(oncePer, { app })}`
        : `${index}`;
      if (!this.#sent.has(key)) {
        this.#sent.add(key);
        const answer = await send(
          this.#notification(service, names[0], app, now),
        );
        if ((answer < 200 || answer > 299) && !oncePer) {
          this.#sent.delete(key);
        }
      }
    }
  }

  #subscription(): { trigger: string; service: string } {
    for (const key of Object.keys(
      this.#application.metadata.annotations ?? {},
    )) {
      const [, trigger, service] =
        /^notifications\.argoproj\.io\/subscribe\.(.+)\.(.+)$/.exec(key) ?? [];
      if (trigger) {
        return { trigger, service };
      }
    }
    throw new Error('The Application subscribes to nothing.');
  }

  #notification(
    name: string,
    template: string,
    app: unknown,
    now: Date,
  ): Notification {
    const { data = {} } = find(
      this.objects,
      'ConfigMap',
      'argocd-notifications-cm',
    );
    const service = parse(data[`service.webhook.${name}`]);
    const { method, body } = parse(data[`template.${template}`]).webhook[name];
    assertOurs(service.url);
    if (method !== 'POST') {
      throw new Error('The route takes POST alone.');
    }
    return {
      headers: Object.fromEntries(
        service.headers.map((header: { name: string; value: string }) => [
          header.name,
          header.value.replace(/\$([a-z-]+)/, (_, key) => this.secrets[key]),
        ]),
      ),
      body: goTemplate(body, {
        app,
        context: parse(data.context),
        now,
      }),
    };
  }
}
