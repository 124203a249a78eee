import { BareRemote } from '@promotions/testkit/git';
import { parseDocument, stringify } from 'yaml';
import { WorkloadPod } from '../../../plugins/promotions-backend-module-kubernetes/src/__testUtils__/SimulatedWorkloads';
import { PODS } from '../../../plugins/promotions-backend-module-kubernetes/src/cluster';
import { ChartRepository } from './ChartRepository';
import { Flux } from './Flux';
import { FIRST_VERSION, Layout, LAYOUTS } from './layouts';
import { Manifest, parseTag, withSpec } from './Manifest';
import { Recipe } from './Recipe';
import { ScenarioCase } from './Scenario';
import { waitFor } from './waitFor';

/** The git repository and the namespaces of one case, used without any code of the product. */
export class Site {
  readonly recipe: Recipe;
  readonly layout: Layout;

  private constructor(
    item: ScenarioCase,
    readonly remote: BareRemote,
    readonly flux: Flux,
    readonly charts: ChartRepository,
  ) {
    this.recipe = new Recipe(item.component, remote.url);
    this.layout = LAYOUTS[item.layout](this.recipe, item.scenario.spec);
  }

  /** A simulated webhook notifies Flux of promotions, except for the step, which must not need one. */
  static async start(item: ScenarioCase, flux: Flux, charts: ChartRepository) {
    const site: Site = new Site(
      item,
      await BareRemote.start({
        async onPush(moment) {
          if (moment === 'after' && item.integration !== 'step') {
            await flux.request(site.recipe.gitRepository);
          }
        },
      }),
      flux,
      charts,
    );
    return site;
  }

  get helmRepository(): Manifest {
    return this.recipe.source('HelmRepository', 'charts', {
      url: this.charts.url,
    });
  }

  /** Deploys the first version, and then sends all further events to the URL. */
  async install(eventsUrl: string): Promise<void> {
    const { flux, recipe } = this;
    const { deployer, parent, files, promotesCharts, hasDev } = this.layout;
    const stages = hasDev ? ['dev', 'prod'] : ['prod'];
    await this.#write(files);
    await flux.createNamespaces(recipe, stages);
    if (deployer.kind === 'HelmRelease') {
      await this.charts.publish(
        recipe,
        promotesCharts ? FIRST_VERSION : '0.1.0',
      );
      await flux.create(this.helmRepository);
    }
    await flux.create(recipe.gitRepository, parent ?? deployer);
    for (const stage of stages.map(name => recipe.forStage(name))) {
      await flux.waitForCondition(stage.object(deployer.kind), 'Ready');
      await flux.create(
        stage.object('Secret'),
        withSpec(stage.object('Provider'), { address: eventsUrl }),
        withSpec(stage.object('Alert'), {
          eventSources: [{ kind: deployer.kind, name: recipe.component }],
        }),
      );
    }
  }

  /** Ends the retries of a finished case, which would slow down the others. */
  async suspend(): Promise<void> {
    const { parent, deployer } = this.layout;
    await this.flux.patch(parent ?? deployer, { spec: { suspend: true } });
  }

  /** Commits as another team, and notifies Flux. */
  async commit(files: Record<string, object>): Promise<void> {
    await this.#write(files);
    await this.flux.request(this.recipe.gitRepository);
  }

  /** Edits the version in git by hand. */
  commitVersion(version: string): Promise<void> {
    return this.commitValue(this.layout.field.key, version);
  }

  /** Sets a dotted key in the file that has the version. */
  async commitValue(key: string, value: string): Promise<void> {
    const { path } = this.layout.field;
    const file = parseDocument(await this.remote.file(path, 'main'));
    file.setIn(key.split('.'), value);
    await this.commit({ [path]: file.toJS() });
  }

  /** Commits an object that Flux applies together with prod's version. */
  commitNeighbor(object: Manifest): Promise<void> {
    const { component, namespace } = this.recipe;
    return this.commit({
      [`${component}/prod/other.yaml`]: {
        ...object,
        metadata: { ...object.metadata, namespace },
      },
    });
  }

  /** Keeps the pods with these tags from being ready. All others work. */
  setUnready(...tags: string[]): void {
    this.flux.workloads.setRule(this.recipe.namespace, image =>
      tags.includes(parseTag(image)) ? 'NotReady' : undefined,
    );
  }

  async readVersion(commit = 'main'): Promise<string> {
    const { path, key } = this.layout.field;
    const file = parseDocument(await this.remote.file(path, commit));
    return parseTag(String(file.getIn(key.split('.'))));
  }

  /** Returns prod's pods in order, such as `1.0.0` and `1.1.0 unready`. */
  async listPods(): Promise<string[]> {
    const { items } = await this.flux.plane
      .admin(this.recipe.namespace)
      .list<WorkloadPod>(PODS, { labelSelector: 'app=web' });
    return items
      .map(
        ({ spec, status }) =>
          parseTag(spec.containers[0].image) +
          (status.containerStatuses?.[0].ready ? '' : ' unready'),
      )
      .sort();
  }

  /** Waits for the pods, and then checks git. */
  async expectState(expected: { git: string; pods: string[] }): Promise<void> {
    await waitFor(async () => {
      expect(await this.listPods()).toEqual(expected.pods);
      expect(await this.readVersion()).toBe(expected.git);
    });
  }

  /** Waits until the `Ready` condition has a reason. */
  waitForReason(reason: string, object = this.layout.deployer): Promise<void> {
    return this.flux.waitForCondition(object, 'Ready', { reason });
  }

  #write(files: Record<string, object>) {
    const texts = Object.entries(files).map(([path, content]) => [
      path,
      stringify(content, { aliasDuplicateObjects: false }),
    ]);
    return this.remote.commit('Edit the manifests', Object.fromEntries(texts));
  }
}
