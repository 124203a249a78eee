import { TestServer } from '@promotions/testkit/net';

interface OtherSystem {
  server: TestServer;
  /** Status of what is asked, by path; 200 if left out. */
  answers: Record<string, number>;
}

/** A new server for each test. It stops after the hooks that are declared before this call. */
export function otherSystem(): OtherSystem {
  const system = {} as OtherSystem;
  beforeEach(async () => {
    system.answers = {};
    system.server = await TestServer.start(({ path }) => ({
      status: system.answers[path] ?? 200,
    }));
  });
  afterEach(() => system.server.stop());
  return system;
}
