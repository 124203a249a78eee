import {
  Freight,
  Stage,
  VersionField,
} from '@promotions/backstage-plugin-promotions-common';
import {
  fieldId,
  isSameBranch,
  mainOrigins,
  writeOn,
  WritePlace,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { WritingStep } from '../../database/promotions/versionFields';
import { declaredId, isMovedField } from './namedFields';
import { WrittenValues } from './recordWrite';

/** A completed or pending write to a branch by one promotion. */
export interface Write extends Pick<
  WritingStep,
  'promotionId' | 'freight' | 'startedAt'
> {
  /** Absent if the step recorded none. */
  values?: WrittenValues;
  /** The commit on the branch. Absent until it is known to be there. */
  commit?: string;
  /** Whether the branch already had the values. */
  unchanged?: boolean;
  /** Number of the pull request that was merged as `commit`. */
  changeRequest?: string;
}

/**
 * Selects the writes to a place, newest first.
 *
 * @param declared - the fields that the stage names now. Those that it named
 * only earlier are omitted from the values.
 */
export function writesTo(
  place: Omit<WritePlace, 'stage'>,
  steps: WritingStep[],
  declared?: VersionField[],
): Write[] {
  const ids = declared && new Set(declared.map(fieldId));
  const own = steps.filter(({ target }) => target === place.target);
  const promotions = [...new Set(own.map(({ promotionId }) => promotionId))];
  return promotions.flatMap(id => {
    const ofPromotion = own.filter(({ promotionId }) => promotionId === id);
    const [{ promotionId, freight, startedAt, mayLand }] = ofPromotion;
    const record = ofPromotion
      .map(step => step.record)
      .find(each => each && isSameBranch(each, place));
    const published = writeOn(place, ofPromotion);
    const values = record && {
      versions: record.versions,
      fields: record.fields.filter(
        field =>
          !(ids && (field.declared || field.declaredKey)) ||
          ids.has(fieldId(field)) ||
          ids.has(declaredId(field)) ||
          declared.some(it => isMovedField(field, it)),
      ),
    };
    const { revision: commit, unchanged, step } = published ?? {};
    const landing = { commit, unchanged, changeRequest: step?.changeRequest };
    return published || (record && mayLand)
      ? { promotionId, freight, startedAt, values, ...landing }
      : [];
  });
}

/** Follows renamed origins, and drops those that the stage no longer requests. */
export function withCurrentOrigins(
  { versions, fields }: WrittenValues,
  stage: Stage,
  freight: Freight[],
): WrittenValues {
  const requested = mainOrigins(stage.freight);
  const names = new Map(
    Object.entries(versions).flatMap(([name, id]) => {
      const { origin = name } = freight.find(item => item.id === id) ?? {};
      return requested.includes(origin) ? [[name, origin]] : [];
    }),
  );
  return {
    versions: Object.fromEntries(
      [...names].map(([name, origin]) => [origin, versions[name]]),
    ),
    fields: fields
      .filter(({ origin }) => origin === undefined || names.has(origin))
      .map(field => ({ ...field, origin: names.get(field.origin ?? '') })),
  };
}

/** Whether the values say what each origin of the stage has. */
export function coversStage(values: WrittenValues | undefined, stage: Stage) {
  return mainOrigins(stage.freight).every(
    origin => values?.fields.length && Object.hasOwn(values.versions, origin),
  );
}
