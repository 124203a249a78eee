import http from 'node:http';
import https from 'node:https';
import net, { LookupFunction } from 'node:net';
import { pinnedLookup } from '../lookup';

const loopback = pinnedLookup([{ address: '127.0.0.1', family: 4 }]);

/**
 * Routes every HTTP connection of the enclosing tests to the given local server
 * once the client has checked its address. Tests can then use any address: if a
 * check is broken, the request reaches their own server and not the network.
 *
 * @param serverPort - maps the requested port to the port of a test server
 */
export function confineConnections(
  serverPort: (requested: number) => number,
): void {
  const connect = ({ host, port, lookup }: http.ClientRequestArgs) => {
    const checkThenLoopback: LookupFunction = (name, options, callback) =>
      (lookup ?? loopback)(host ?? name, options, error =>
        error ? callback(error, '') : loopback(name, options, callback),
      );
    return net.connect({
      // Always a name, because Node.js skips the lookup for an IP address.
      host: 'confined.invalid',
      port: serverPort(Number(port)),
      lookup: net.isIP(host ?? '') ? loopback : checkThenLoopback,
    });
  };
  beforeEach(() => {
    const agents: http.Agent[] = [http.Agent.prototype, https.Agent.prototype];
    for (const agent of agents) {
      jest.spyOn(agent, 'createConnection').mockImplementation(connect);
    }
  });
  afterEach(() => {
    jest.restoreAllMocks();
  });
}
