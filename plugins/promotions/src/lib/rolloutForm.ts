import { TemplateRollout } from '@promotions/backstage-plugin-promotions-common';

type Predicate = TemplateRollout['assign'];

const PATHS = {
  name: 'metadata.name',
  owner: 'spec.owner',
  system: 'spec.system',
  type: 'spec.type',
  lifecycle: 'spec.lifecycle',
  tag: 'metadata.tags',
};

export const FILTER_FIELDS = Object.keys(PATHS) as Array<keyof typeof PATHS>;

/** Form state of a component filter on one field. */
export interface FilterForm {
  by: keyof typeof PATHS | 'none' | 'kept';
  values: string;
  /** The original filter, if the form cannot represent it. */
  kept?: Predicate;
}

/** Form state of a rollout. */
export interface RolloutForm {
  version: number;
  share: string;
  only: FilterForm;
  others: number;
  assign: FilterForm;
}

export function toForm({
  version,
  next,
  assign,
}: TemplateRollout): RolloutForm {
  return {
    version: next?.version ?? version,
    share: String(next?.share ?? 100),
    only: toFilterForm(next?.entities),
    others: version,
    assign: toFilterForm(assign),
  };
}

/** Returns undefined if the share is invalid. */
export function toRollout(form: RolloutForm): TemplateRollout | undefined {
  const { version, others } = form;
  const share = Number(form.share);
  if (form.share.trim() === '' || !(share >= 0 && share <= 100)) {
    return undefined;
  }
  const entities = toPredicate(form.only);
  const assign = toPredicate(form.assign);
  return isForAll(form) || version === others
    ? { version, assign }
    : { version: others, next: { version, share, entities }, assign };
}

export function isForAll({ share, only }: RolloutForm): boolean {
  return Number(share) === 100 && only.by === 'none';
}

export function toFilterForm(predicate: Predicate): FilterForm {
  if (predicate === undefined) {
    return { by: 'none', values: '' };
  }
  const values = stringsIn(predicate).join(', ');
  return (
    FILTER_FIELDS.map(by => ({ by, values })).find(
      form => JSON.stringify(toPredicate(form)) === JSON.stringify(predicate),
    ) ?? { by: 'kept', values: '', kept: predicate }
  );
}

function toPredicate({ by, values, kept }: FilterForm): Predicate {
  if (by === 'none' || by === 'kept') {
    return by === 'kept' ? kept : undefined;
  }
  const terms = values.split(/[\s,]+/).filter(Boolean);
  return by === 'tag'
    ? { $any: terms.map(tag => ({ [PATHS.tag]: { $contains: tag } })) }
    : { [PATHS[by]]: { $in: terms } };
}

function stringsIn(value: unknown): string[] {
  return typeof value === 'string'
    ? [value]
    : Object.values(value ?? {}).flatMap(stringsIn);
}
