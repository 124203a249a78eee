import { HappyPath } from '../happyPath/HappyPath';
import { watchApp } from '../happyPath/watchApp';
import { NAMES } from './Browser';
import { Demo } from './Demo';

/** Returns the {@link HappyPath} of the demo, with the notifications of all its users. */
export async function watchDemo(demo: Demo): Promise<HappyPath> {
  const users = Object.keys(NAMES);
  const tokens = await Promise.all(users.map(user => demo.token(user)));
  return watchApp({ url: demo.url, logFile: demo.logFile, tokens });
}
