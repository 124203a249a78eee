import { createExtensionPoint } from '@backstage/backend-plugin-api';
import { ForgeProvider } from './forges';
import { CommitHistory } from './histories';
import { ConditionSource, FreightSource } from './sources';
import { StepRunner } from './steps';

/**
 * Where modules add what pipelines can use. Two with one name are an error at
 * start.
 *
 * @public
 */
export interface PromotionsExtensionPoint {
  addStepRunner(...runners: StepRunner[]): void;
  addConditionSource(...sources: ConditionSource[]): void;
  addFreightSource(...sources: FreightSource[]): void;
  /**
   * Looks for freight at once in the pipelines that have such a subscription, as
   * after a webhook. It does not wait for what is found.
   */
  discoverNow?(
    matches: (subscription: { uses: string; config: unknown }) => boolean,
  ): Promise<void>;
  addCommitHistory?(history: CommitHistory): void;
  addForge?(forge: ForgeProvider): void;
}

/** @public */
export const promotionsExtensionPoint =
  createExtensionPoint<PromotionsExtensionPoint>({ id: 'promotions' });
