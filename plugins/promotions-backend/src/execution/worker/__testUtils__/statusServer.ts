import { TestServer } from '@promotions/testkit/net';

interface StatusServer {
  server: TestServer;
  /** The HTTP status for each path. Defaults to 200. */
  statuses: Record<string, number>;
}

/** Starts a server for each test. It stops after the hooks declared before this call. */
export function statusServer(): StatusServer {
  const state = {} as StatusServer;
  beforeEach(async () => {
    state.statuses = {};
    state.server = await TestServer.start(({ path }) => ({
      status: state.statuses[path] ?? 200,
    }));
  });
  afterEach(() => state.server.stop());
  return state;
}
