import { createExtensionPoint } from '@backstage/backend-plugin-api';
import { ForgeProvider } from './forges';
import { CommitHistory } from './histories';
import { ConditionSource, FreightSource } from './sources';
import { StepRunner } from './steps';

/**
 * Extension point for modules to register steps, sources and forges. Duplicate
 * names fail at startup.
 *
 * @public
 */
export interface PromotionsExtensionPoint {
  addStepRunner(...runners: StepRunner[]): void;
  addConditionSource(...sources: ConditionSource[]): void;
  addFreightSource(...sources: FreightSource[]): void;
  /**
   * Triggers discovery in the pipelines with a matching subscription, for
   * example after a webhook. Does not wait for the results.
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
