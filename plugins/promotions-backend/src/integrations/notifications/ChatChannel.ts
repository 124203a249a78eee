import { NotificationSendOptions } from '@backstage/plugin-notifications-node';
import { EntityFilter } from '@promotions/backstage-plugin-promotions-common/internal';
import { TerminalError } from '@promotions/backstage-plugin-promotions-node';
import {
  ConnectionError,
  networkFetch,
} from '@promotions/backstage-plugin-promotions-node/internal';
import { shorten } from '../../lib/messageOf';
import { NotificationKind } from './kinds';
import { CHAT_BODIES, ChatFormat } from './chatFormats';
import { Audience, MessageContext } from './Audience';

export interface ChatChannelConfig {
  name: string;
  url: string;
  format: ChatFormat;
  entities: EntityFilter;
  environments?: string[];
  kinds: NotificationKind[];
}

/**
 * Pause after a failed request, so that an unresponsive chat does not delay
 * other messages.
 */
const UNREACHABLE_PAUSE_MS = 30_000;
const MAX_PAUSE_MS = 3_600_000;
/** The service refuses the message itself, and will do so again. */
const INVALID_MESSAGE_STATUSES = [400, 413];

/** The incoming webhook of a chat service. Its URL is a secret. */
export class ChatChannel implements Audience {
  readonly id: string;
  readonly kinds: Audience['kinds'];
  #pausedUntil = 0;

  constructor(
    private readonly config: ChatChannelConfig,
    private readonly options: { appUrl: string; timeoutMs: number },
  ) {
    this.id = `chat ${config.name}`;
    this.kinds = config.kinds;
  }

  follows({
    entity,
    environment = '',
    formerNames = [],
  }: MessageContext): boolean {
    const { entities, environments } = this.config;
    return (
      entities(entity) &&
      (environments?.some(name =>
        [environment, ...formerNames].includes(name),
      ) ??
        true)
    );
  }

  async send({ payload }: NotificationSendOptions): Promise<void> {
    if (performance.now() < this.#pausedUntil) {
      throw new Error(`The ${this.id} is busy.`);
    }
    const response = await this.#post(this.#bodyOf(payload));
    const body = await response.text().catch(() => '');
    const { ok, status, headers } = response;
    if (ok) {
      return;
    }
    // Slack responds with an error code. Other servers' error pages may echo
    // the secret URL.
    const code = /^[a-z_]{1,60}$/.test(body) ? ` ${body}` : '';
    const message = `The ${this.id} returned ${status}${code}.`;
    if (status === 408 || status === 429 || status >= 500) {
      this.#pause(1000 * Number(headers.get('retry-after')) || 0);
      throw new Error(message);
    }
    // Retried too, so that the outbox reports the failure in health, and delivers
    // the message once the webhook is fixed. No pause: other messages may be valid.
    const advice = `${message} Check its url and format in promotions.chat.`;
    throw INVALID_MESSAGE_STATUSES.includes(status)
      ? new TerminalError(advice)
      : new Error(advice);
  }

  #bodyOf(payload: NotificationSendOptions['payload']): object {
    const { title, description = '', link, topic } = payload;
    const label =
      topic === 'approval-wanted' ? 'Open the decision' : 'Open in Backstage';
    const url = `${this.options.appUrl.replace(/\/+$/, '')}${link}`;
    return CHAT_BODIES[this.config.format]({
      title: shorten(title),
      description: shorten(description),
      link: { url, label },
    });
  }

  async #post(body: object): Promise<Response> {
    try {
      return await networkFetch(this.config.url, {
        method: 'POST',
        headers: { 'Content-Type': 'application/json' },
        body: JSON.stringify(body),
        signal: AbortSignal.timeout(this.options.timeoutMs),
      });
    } catch (error) {
      this.#pause(UNREACHABLE_PAUSE_MS);
      // Other messages may contain the secret URL.
      const { name, code } = error as NodeJS.ErrnoException;
      const cause =
        error instanceof ConnectionError
          ? error.message
          : `${typeof code === 'string' ? code : name}.`;
      throw new Error(`The ${this.id} did not respond: ${cause}`);
    }
  }

  #pause(ms: number) {
    this.#pausedUntil = Math.max(
      this.#pausedUntil,
      performance.now() + Math.min(ms, MAX_PAUSE_MS),
    );
  }
}
