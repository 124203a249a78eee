import {
  escapeForgeText,
  freightName,
} from '@promotions/backstage-plugin-promotions-common/engine';
import {
  StepContext,
  stepOwner,
  Withdrawal,
} from '@promotions/backstage-plugin-promotions-node';

const asText = (value: string) => escapeForgeText(value, 'markdown');

/**
 * Describes the freight and its destination as Markdown:
 * `1.2.0 (calm-otter) to prod (eu)`.
 */
export function promoted(context: StepContext<unknown>): string {
  const { freight, stage, target } = context;
  const { freight: ids } = stepOwner(context);
  const names = freight.filter(({ id }) => ids.includes(id)).map(freightName);
  const place = target ? `${stage.name} (${target.name})` : stage.name;
  return asText(`${names.join(', ')} to ${place}`);
}

/** The comment on a pull request that is closed because it was withdrawn. */
export function withdrawalComment({ message, url }: Withdrawal): string {
  return url ? `${asText(message)} See ${url}.` : asText(message);
}

/** The default body of a pull request. */
export function defaultBody(context: StepContext<unknown>): string {
  const { pipeline, promotion, uiBaseUrl } = context;
  return [
    `Promotes ${promoted(context)} of ${asText(pipeline.entityRef)}.`,
    ...(promotion
      ? [
          `Requested by ${asText(
            promotion.requestedBy,
          )}, see ${uiBaseUrl}/promotions/runs/${encodeURIComponent(
            promotion.id,
          )}.`,
        ]
      : []),
  ].join('\n\n');
}
