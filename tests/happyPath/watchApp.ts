import { PromotionsClient } from '@promotions/backstage-plugin-promotions-common';
import type { LogEntry } from '@promotions/testkit/backend';
import { readFile } from 'node:fs/promises';
import { stripVTControlCharacters } from 'node:util';
import { HappyPath } from './HappyPath';

/** A line of Backstage's log in development: time, plugin, level and message. */
const PROBLEM_LINE = /^\S+Z (\S+) (warn|error) (.*)$/gm;

/**
 * Returns the {@link HappyPath} of an app that runs in another process.
 *
 * @param app.tokens - of the users whose notifications count. The first reads the pipelines.
 */
export function watchApp(app: {
  url: string;
  logFile: string;
  tokens: string[];
}): HappyPath {
  const { url, logFile, tokens } = app;
  const readInbox = async (token: string) => {
    const response = await fetch(`${url}/api/notifications?limit=100`, {
      headers: { authorization: `Bearer ${token}` },
    });
    const inbox: { notifications: Array<{ payload: { title: string } }> } =
      await response.json();
    return inbox.notifications.map(({ payload }) => payload);
  };
  return new HappyPath({
    api: new PromotionsClient({
      discoveryApi: { getBaseUrl: async plugin => `${url}/api/${plugin}` },
      token: tokens[0],
    }),
    listNotifications: async () =>
      (await Promise.all(tokens.map(readInbox))).flat(),
    readLog: async () => parseLog(await readFile(logFile, 'utf8')),
  });
}

/** Finds the warnings and errors in the output of a backend. */
export function parseLog(output: string): LogEntry[] {
  return Array.from(
    stripVTControlCharacters(output).matchAll(PROBLEM_LINE),
    ([, plugin, level, message]) => ({
      plugin,
      level: level as LogEntry['level'],
      message,
    }),
  );
}
