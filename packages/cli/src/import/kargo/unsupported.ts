/**
 * The message for `reportUnread`. Translators read or report every field of Kargo's
 * API, so Kargo does not know an unread field either.
 */
export const UNKNOWN_FIELD = 'is unknown, also to Kargo. Correct or remove it.';

/** Kargo's own steps and kinds that are not imported. */
const OTHER_STEPS =
  /^(gh|gha|hcl|jfrog|oci|snow|tf)-|^(get-user-input|http-download|jira|record-audit-event|send-message|tar|untar|wait-for-approval)$/;
const OTHER_KINDS =
  /^(ClusterConfig|CustomPromotionStep|EventRouter|(Cluster)?MessageChannel|PromotionPolicy|PromotionRequest|Target)$/;

export function whyUnknownStep(name: string): string {
  const problem = OTHER_STEPS.test(name)
    ? 'has no equivalent'
    : 'is not built into Kargo either';
  return `Step \`${name}\` ${problem}. Replace it, for example with \`http\`, \`kubernetes-job\` or a step of your own.`;
}

export function whyUnknownKind(kind: string): string {
  return OTHER_KINDS.test(kind)
    ? `${kind} resources have no equivalent in a pipeline.`
    : `The kind ${kind} is unknown, also to Kargo. Correct or remove it.`;
}
