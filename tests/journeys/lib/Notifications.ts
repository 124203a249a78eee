import { mockCredentials } from '@backstage/backend-test-utils';
import { USERS } from './startRecipe';

/** Collects what the users receive from Backstage's notifications plugin. */
export class Notifications {
  readonly #seen = new Set<string>();
  /** The IDs of the entries that the end of a problem or a request may replace. */
  readonly #open = new Set<string>();

  constructor(private readonly baseUrl: string) {}

  /** Returns the notifications since the last call, as `<role> <kind>: <title> <description>`. */
  async takeNew(): Promise<string[]> {
    const lines: string[] = [];
    for (const [role, name] of Object.entries(USERS)) {
      const authorization = mockCredentials.user.header(`user:default/${name}`);
      const response = await fetch(`${this.baseUrl}/api/notifications`, {
        headers: { authorization },
      });
      const { notifications } = await response.json();
      for (const { id, updated, payload } of notifications) {
        // A notification replaces an earlier one of its scope, and keeps the ID.
        const key = JSON.stringify([id, updated, payload]);
        if (!this.#seen.has(key)) {
          this.#seen.add(key);
          const { topic, title, description, severity } = payload;
          const isEnd =
            title.startsWith('[Resolved]') ||
            (topic === 'approval-wanted' && severity === 'low');
          // An end can follow a quiet period, so it belongs to no step. It must replace an alarm or a request.
          if (!isEnd || !this.#open.delete(id)) {
            lines.push(`${role} ${topic}: ${title} ${description}`);
          }
          if (!isEnd) {
            this.#open.add(id);
          }
        }
      }
    }
    return lines;
  }
}
