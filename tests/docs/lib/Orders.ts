import { Promotion } from '@promotions/backstage-plugin-promotions-common';
import { until } from '@promotions/testkit/engine';
import { Company } from '../../guards/lib/Company';

/** The recipe's component in a running company, as its owner and an approver use it. */
export class Orders {
  private constructor(
    private readonly company: Company,
    /** ID of the pipeline. */
    readonly id: string,
  ) {}

  static async find(company: Company): Promise<Orders> {
    return new Orders(company, (await company.pipeline('orders')).id);
  }

  get owner() {
    return this.company.backend.as('olga');
  }

  async waitUntilVerified(freight: string, stage: string): Promise<void> {
    await until(async () => {
      const { status } = await this.owner.getFreight(this.id, freight);
      return stage in status.verifiedIn;
    });
  }

  /** Requests a promotion or rollback to production. */
  async request(freight: string): Promise<Promotion> {
    const request = { stage: 'prod', freight, request: true };
    return (await this.owner.createPromotion(this.id, request)).promotion!;
  }

  async approve(freight: string): Promise<void> {
    await this.company.backend.as('rita').approve(this.id, {
      stage: 'prod',
      freight,
      gate: 'release/release',
      decision: 'approve',
    });
  }

  /** Returns the promotion's phase once it has ended. */
  waitForEnd({ id }: Promotion) {
    return until(async () => {
      const { finishedAt, phase } = await this.owner.getPromotion(id);
      return finishedAt !== undefined && phase;
    });
  }

  async getDecision(freight: string) {
    const query = { stage: 'prod', freight };
    return (await this.owner.getDecisions(this.id, query)).items[0];
  }
}
