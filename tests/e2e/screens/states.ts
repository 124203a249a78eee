import { Route } from 'playwright-core';
import { entityPage, Screen, tabOf } from './Screen';

const respondWithError =
  (status: number, name: string, message: string) => (route: Route) =>
    route.fulfill({
      status,
      json: { error: { name, message }, response: { statusCode: status } },
    });

const STATES: Array<Omit<Screen, 'path'>> = [
  {
    name: 'loading',
    mockApi: () => undefined,
    ready: 'main [role=status]:has-text("Loading")',
    isLoading: true,
  },
  {
    name: 'error',
    mockApi: respondWithError(500, 'Error', 'The database does not answer.'),
    ready: 'text=Something went wrong',
  },
  {
    name: 'forbidden',
    mockApi: respondWithError(403, 'NotAllowedError', 'Not allowed.'),
    ready: 'text=Access denied',
  },
];

/** A page in its loading, error and forbidden states. */
function statesOf(page: string, path: string): Screen[] {
  return STATES.map(state => ({
    ...state,
    name: `${page} ${state.name}`,
    path,
  }));
}

function empty(page: string, path: string, text: string): Screen {
  return {
    name: `${page} empty`,
    path,
    mockApi: route =>
      /\/(fleet\/choices|permissions)$/.test(route.request().url())
        ? route.continue()
        : route.fulfill({ json: { items: [] } }),
    ready: `text=${text}`,
  };
}

/** Pages without data. */
export const stateScreens: Screen[] = [
  ...statesOf('tab', tabOf('podinfo')),
  ...statesOf('card', entityPage('podinfo')),
  ...statesOf('inbox', '/promotions/approvals'),
  ...statesOf('promotion', '/promotions/runs/any'),
  empty('tab', tabOf('podinfo'), 'No pipeline yet'),
  ...['pipelines', 'freezes', 'policies', 'environments'].flatMap(page => {
    const path = page === 'pipelines' ? '/promotions' : `/promotions/${page}`;
    return [
      empty(page, path, `No ${page}`),
      // These use the same components as the inbox.
      ...statesOf(page, path).map(screen => ({ ...screen, isSlow: true })),
    ];
  }),
];
