import { CreatePromotionRequest } from '@promotions/backstage-plugin-promotions-common';
import { until } from '@promotions/testkit/engine';
import { reportDeployment } from '@promotions/testkit/http';
import { Expected } from './Case';
import { Portal, SENDER } from './Portal';

type Options = Partial<CreatePromotionRequest> & { by?: string };

/** Acts on the pipeline of one case, only as a user or a controller can. */
export class Shop {
  /** ID of the newest version. */
  freight = '';

  constructor(
    readonly portal: Portal,
    readonly name: string,
    readonly id: string,
  ) {}

  as(user: string) {
    return this.portal.backend.as(user);
  }

  async create(version: string): Promise<string> {
    const { id } = await this.as('ada').createFreight(this.id, {
      artifacts: [{ kind: 'image', repository: 'acme/shop', tag: version }],
    });
    this.freight = id;
    return id;
  }

  /** Requests a promotion, by default as `ada`. */
  async request(version: string, { by = 'ada', ...options }: Options = {}) {
    const freight = await this.create(version);
    const request = { stage: 'prod', freight, request: true, ...options };
    await this.as(by).createPromotion(this.id, request);
  }

  /** Requests a promotion, and waits until its steps have ended. */
  async promote(version: string, options?: Options) {
    await this.request(version, options);
    await this.untilEnded();
  }

  /** Promotes and deploys a version, and waits until it is verified. */
  async release(version: string, options?: Options) {
    await this.promote(version, options);
    await this.deploy(version);
    await this.untilRun('Succeeded');
  }

  async deploy(revision: string, phase = 'Succeeded') {
    const where = { pipeline: this.id, stage: 'prod', target: 'eu' };
    const { url } = this.portal.backend;
    await reportDeployment(url, SENDER, { ...where, revision, phase });
    await this.portal.untilIdle();
  }

  async reportHealth(status: 'True' | 'False', message?: string) {
    const condition = { status, message };
    await this.as('ada').reportCondition(this.id, 'prod', 'Healthy', condition);
    await this.portal.untilIdle();
  }

  approve(user: string, gate: string) {
    const where = { stage: 'prod', freight: this.freight, gate };
    return this.as(user).approve(this.id, { ...where, decision: 'approve' });
  }

  untilAsked(user: string) {
    const query = { pipeline: this.id };
    return until(async () => (await this.as(user).listInbox(query)).items[0]);
  }

  /** Approves the last step, and waits until the promotion has ended. */
  async approveStep(user: string, step: string) {
    await this.untilAsked(user);
    await this.approve(user, `step:${step}`);
    await this.untilEnded();
  }

  /** Sets the version in git, as a developer. */
  async commit(version: string) {
    await this.portal.remote.commit('Fix it by hand', {
      [`${this.name}.yaml`]: `tag: ${version}\n`,
    });
    await this.as('ada').refreshPipeline(this.id);
  }

  /** Edits the pipeline document. Returning undefined deletes it. */
  async editDocument(edit: (text: string) => string | Error | undefined) {
    const { documents, backend } = this.portal;
    const edited = edit(this.portal.originals[this.name]);
    if (edited === undefined) {
      documents.delete(this.name);
    } else {
      documents.set(this.name, edited);
    }
    await backend.as('ada').refreshPipeline(this.id);
    await this.portal.untilIdle();
  }

  /** Returns the newest promotion. */
  promotion() {
    return until(async () => {
      const { items } = await this.as('ada').listPromotions(this.id);
      return items[0];
    });
  }

  untilEnded() {
    return until(async () => (await this.promotion()).finishedAt);
  }

  /** Waits until the newest run has the state. */
  untilRun(state: string) {
    return until(async () => {
      const { items } = await this.as('ada').listRuns(this.id);
      return items[0]?.state === state;
    });
  }

  async linkTo(page: Expected['link']): Promise<string> {
    const tab = `/catalog/default/component/${this.name}/promotions?pipeline=${this.id}`;
    const { items } = await this.as('ada').listPromotions(this.id);
    return {
      promotion: `/promotions/runs/${items[0]?.id}`,
      'previous promotion': `/promotions/runs/${items[1]?.id}`,
      'second promotion': `/promotions/runs/${items.at(-2)?.id}`,
      decision: `/promotions/approvals?pipeline=${this.id}&stage=prod&freight=${this.freight}`,
      stage: `${tab}&stage=prod`,
      'later stage': `${tab}&stage=edge`,
      pipeline: tab,
    }[page];
  }
}
