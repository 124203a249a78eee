import { until } from '@promotions/testkit/engine';
import { listen, RunningServer, sendJson } from '@promotions/testkit/http';
import {
  createPatch,
  SimulatedApplication,
  SimulatedArgoCdApi,
} from '@promotions/testkit/kubernetes';
import { IncomingMessage, ServerResponse } from 'node:http';
import { json } from 'node:stream/consumers';
import { ControlPlane } from '../../../plugins/promotions-backend-module-kubernetes/src/__testUtils__/ControlPlane';
import { APPLICATIONS } from '../../../plugins/promotions-backend-module-kubernetes/src/argocd/application';
import { OVERLAY } from './manifests';
import { Manifest, Player } from './recording';
import { Component, Moment, World } from './World';

const RESOURCE = /\/applications\/([^/]+)\/resource(\/actions\/v2)?$/;

interface Replayed {
  player: Player;
  resources: Manifest[];
  actions: string[];
}

/** Replays recordings of the real controllers, through a real Kubernetes and a simulated Argo CD API. */
export class ReplayWorld implements World {
  readonly canSync = false;
  readonly progressDeadline = '15s';
  plane!: ControlPlane;
  readonly #applications = new SimulatedArgoCdApi();
  readonly #components = new Map<string, Replayed>();
  #server?: RunningServer;

  get api() {
    const url = `http://127.0.0.1:${this.#server?.port}`;
    return { url, token: this.#applications.token };
  }

  async start(): Promise<void> {
    this.plane = await ControlPlane.start();
    await this.plane.namespace('argocd');
    await this.plane.defineKind('Application', APPLICATIONS);
    this.#server = await listen((req, res) => void this.#serve(req, res), {
      host: '127.0.0.1',
      port: 0,
    });
  }

  async stop(): Promise<void> {
    await this.#applications.stop();
    await this.#server?.close();
    await this.plane?.stop();
  }

  async add(component: Component): Promise<void> {
    const player = new Player(component);
    this.#components.set(component.name, {
      player,
      resources: [],
      actions: [],
    });
  }

  async reach(component: Component, moment: Moment): Promise<void> {
    const { name, remote } = component;
    await until(async () =>
      (await remote.file(OVERLAY)).includes(moment.version),
    );
    const replayed = this.#components.get(name)!;
    const head = await remote.served('rev-parse', 'main');
    const { application, resources, ...recorded } = replayed.player.next(head);
    expect(recorded.moment).toEqual(moment);
    replayed.resources = resources;
    await this.#put(application);
    this.#applications.restore({
      options: { name },
      application,
    } as SimulatedApplication);
  }

  // The recording has the effects of these three.
  async sync(): Promise<void> {}
  setScore(): void {}
  async runAction(): Promise<void> {}

  async listActions({ name }: Component): Promise<string[]> {
    return this.#components.get(name)!.actions;
  }

  async #put(application: Manifest) {
    const cluster = this.plane.admin('argocd');
    const { name } = application.metadata;
    const existing = await cluster.get(APPLICATIONS, name);
    await (existing
      ? cluster.patch(
          APPLICATIONS,
          name,
          createPatch(existing, {
            ...application,
            metadata: existing.metadata,
          }) ?? {},
        )
      : cluster.create(APPLICATIONS, application));
  }

  async #serve(req: IncomingMessage, res: ServerResponse) {
    const { pathname, searchParams } = new URL(req.url!, 'http://argocd');
    const [route, name, isAction] = RESOURCE.exec(pathname) ?? [];
    if (/\/(resource-tree|managed-resources)$/.test(pathname)) {
      sendJson(res, 501, { message: 'The recordings have no pods' });
      return;
    }
    if (!route) {
      this.#applications.serve(req, res);
      return;
    }
    const { resources, actions } = this.#components.get(name)!;
    if (isAction) {
      actions.push(((await json(req)) as { action: string }).action);
      sendJson(res, 200, {});
      return;
    }
    const resource = resources.find(
      it => it.metadata.name === searchParams.get('resourceName'),
    );
    sendJson(res, 200, { manifest: JSON.stringify(resource) });
  }
}
