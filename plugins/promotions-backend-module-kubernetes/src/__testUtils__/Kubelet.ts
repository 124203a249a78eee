import { once } from 'node:events';
import { createServer, Server } from 'node:https';
import { AddressInfo } from 'node:net';
import { PODS } from '../cluster';
import { Pod } from '../jobs/status';
import { ControlPlane } from './ControlPlane';
import { proxyRequest } from './proxyRequest';
import { until } from './until';

/**
 * Simulates a node and its scheduler: no container runs. It writes the status
 * of pods, and serves their logs to the real API server.
 */
export class Kubelet {
  readonly #logs = new Map<string, string[]>();
  readonly #server: Server;

  private constructor(private readonly plane: ControlPlane) {
    this.#server = createServer(plane.tls, (request, response) => {
      const url = new URL(request.url!, 'https://127.0.0.1');
      const lines = this.#logs.get(url.pathname.split('/')[3]);
      response.writeHead(lines ? 200 : 500).end(
        lines
          ?.slice(-Number(url.searchParams.get('tailLines')))
          .join('')
          .slice(0, Number(url.searchParams.get('limitBytes'))),
      );
    });
  }

  static async start(plane: ControlPlane): Promise<Kubelet> {
    const kubelet = new Kubelet(plane);
    await once(kubelet.#server.listen(0, '127.0.0.1'), 'listening');
    const { port } = kubelet.#server.address() as AddressInfo;
    await plane.admin().create(
      { apiVersion: 'v1', plural: 'nodes' },
      {
        metadata: { name: 'node' },
        status: {
          addresses: [{ type: 'InternalIP', address: '127.0.0.1' }],
          daemonEndpoints: { kubeletEndpoint: { Port: port } },
        },
      },
    );
    return kubelet;
  }

  stop(): void {
    this.#server.close().closeAllConnections();
  }

  /** Waits for a pod that has no node yet. */
  pending(namespace: string, prefix = ''): Promise<Pod> {
    return until(async () => {
      const { items } = await this.plane
        .admin(namespace)
        .list<Pod>(PODS, { fieldSelector: 'spec.nodeName=' });
      return items.find(({ metadata }) => metadata.name.startsWith(prefix));
    });
  }

  /** Starts a pod. Without log lines, reading its log fails. */
  async run(pod: Pod, ...lines: string[]): Promise<void> {
    const { name, namespace } = pod.metadata;
    await this.plane
      .admin(namespace)
      .create(
        { apiVersion: 'v1', plural: 'bindings' },
        { metadata: { name }, target: { name: 'node' } },
      );
    lines.forEach(line => this.print(pod, line));
    await this.container(pod, 'Running', { running: {} });
  }

  print({ metadata: { name } }: Pod, line: string): void {
    const lines = this.#logs.get(name) ?? [];
    const nanoseconds = String(lines.length).padStart(9, '0');
    this.#logs.set(name, [
      ...lines,
      `2026-01-10T13:00:00.${nanoseconds}+01:00 ${line}\n`,
    ]);
  }

  exit(pod: Pod, exitCode: number, more: object = {}): Promise<void> {
    // In the past, so that the controller's retry backoff has elapsed.
    const finishedAt = '2020-01-01T00:00:00Z';
    return this.container(pod, exitCode ? 'Failed' : 'Succeeded', {
      terminated: { exitCode, finishedAt, ...more },
    });
  }

  /** Calls the Eviction API, as `kubectl drain` does. The pod runs until `exit`. */
  evict({ metadata }: Pod): Promise<void> {
    return this.#request('POST', metadata, '/eviction', {
      apiVersion: 'policy/v1',
      kind: 'Eviction',
      metadata: { name: metadata.name },
    });
  }

  /** Deletes a pod that has stopped, and waits until it is gone. */
  async remove({ metadata }: Pod): Promise<void> {
    await this.#request('DELETE', metadata, '', { gracePeriodSeconds: 0 });
    const cluster = this.plane.admin(metadata.namespace);
    await until(async () => !(await cluster.get(PODS, metadata.name)));
  }

  container(pod: Pod, phase: string, state: object): Promise<void> {
    return this.status(pod, {
      phase,
      containerStatuses: [{ name: 'task', state }],
    });
  }

  async status({ metadata }: Pod, status: object): Promise<void> {
    await this.plane
      .admin(metadata.namespace)
      .patch(PODS, metadata.name, { status }, { subresource: 'status' });
  }

  async #request(
    method: string,
    { name, namespace }: Pod['metadata'],
    subresource: string,
    body: object,
  ): Promise<void> {
    const path = `/api/v1/namespaces/${namespace}/pods/${name}${subresource}`;
    const request = { cluster: 'test', method, path, body };
    const response = await proxyRequest(this.plane, request);
    const answer = await response.text();
    if (!response.ok) {
      throw new Error(answer);
    }
  }
}
