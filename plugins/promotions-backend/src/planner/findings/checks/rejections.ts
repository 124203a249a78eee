import {
  sentence,
  sameArtifactsNote,
  outsideChangeIn,
  Check,
  draft,
} from '@promotions/backstage-plugin-promotions-common/internal';

/** Reports a version that was rejected after it had landed, until git has another. */
export const checkRejected: Check = facts =>
  (facts.rejections ?? [])
    .filter(({ freight }) => !facts.overwritten.includes(freight))
    .filter(
      ({ freight }) =>
        outsideChangeIn(facts)?.freight.includes(freight) ?? true,
    )
    .map(({ freight, at, by, reason, of }) =>
      draft('runsRejected', {
        freight: [freight],
        since: at,
        cause: {
          by,
          message: of ? `${sentence(reason)} ${sameArtifactsNote(of)}` : reason,
        },
      }),
    );
