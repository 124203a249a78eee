import { parse } from 'yaml';
import { goExpression } from './goExpression';
import { goTemplate } from './goTemplate';
import {
  assertEventsUrl,
  ClusterObject,
  find,
  Notification,
} from './kubernetes';

/**
 * Simulates the Argo CD notifications controller with the documented ConfigMap
 * and Application. A notification with `oncePer` is never resent. Others are
 * resent if the receiver rejected them.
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
   * Evaluates the triggers, as Argo CD does on every change and every minute.
   *
   * @param send - resolves to the status of the response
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
        const statusCode = await send(
          this.#notification(service, names[0], app, now),
        );
        if ((statusCode < 200 || statusCode > 299) && !oncePer) {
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
    throw new Error('The Application has no subscription.');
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
    assertEventsUrl(service.url);
    if (method !== 'POST') {
      throw new Error('The route accepts only POST.');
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
