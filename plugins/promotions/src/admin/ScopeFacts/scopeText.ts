import { JsonObject } from '@backstage/types';
import { isRecord } from '@promotions/backstage-plugin-promotions-common/pages';
import { Texts } from '../../texts/useTexts';
import {
  clausesOf,
  FILTER_FIELDS,
  FILTER_PATHS,
  Predicate,
} from './entityFilter';

/** Describes names with wildcards: `prod, names starting with "eu-"`. */
export function patternsText(patterns: string[], t: Texts): string {
  return patterns.map(pattern => patternText(pattern, t)).join(', ');
}

function patternText(pattern: string, t: Texts): string {
  const [, head, text, tail] = /^(\*?)([^*?]+)(\*?)$/.exec(pattern) ?? [];
  if (text === undefined) {
    return pattern === '*'
      ? t('pattern.any')
      : t('pattern.matches', { text: pattern });
  }
  if (head) {
    return t(tail ? 'pattern.contains' : 'pattern.endsWith', { text });
  }
  return tail ? t('pattern.startsWith', { text }) : text;
}

/** Describes a catalog filter: `type is service and tags include java`. */
export function predicateText(predicate: Predicate, t: Texts): string {
  const clauses = clausesOf(predicate);
  const parts = clauses.map(clause => {
    const text = clauseText(clause, t);
    const hasAlternatives = Array.isArray(clause.$any) && clause.$any[1];
    return clauses.length > 1 && hasAlternatives ? `(${text})` : text;
  });
  return parts.length === 0
    ? t('predicate.always')
    : parts.reduce((first, second) => t('predicate.and', { first, second }));
}

function clauseText(clause: JsonObject, t: Texts): string {
  const [[key, value]] = Object.entries(clause);
  if (key === '$not') {
    return t('predicate.not', { condition: predicateText(value, t) });
  }
  if (key === '$any' && Array.isArray(value)) {
    const alternatives = value.map(item => {
      const text = predicateText(item, t);
      return value.length > 1 && clausesOf(item).length > 1
        ? `(${text})`
        : text;
    });
    return anyOf(alternatives, t);
  }
  const field = fieldText(key, t);
  if (!isRecord(value)) {
    return t('predicate.is', { field, value: String(value) });
  }
  if (Array.isArray(value.$in)) {
    return t('predicate.is', { field, value: anyOf(value.$in.map(String), t) });
  }
  if ('$exists' in value) {
    return t(value.$exists ? 'predicate.set' : 'predicate.notSet', { field });
  }
  if ('$hasPrefix' in value) {
    return t('predicate.prefix', { field, value: String(value.$hasPrefix) });
  }
  const { $contains: item } = value;
  return t('predicate.includes', {
    field,
    value: isRecord(item) ? JSON.stringify(item) : String(item),
  });
}

function anyOf(alternatives: string[], t: Texts): string {
  return alternatives.length === 0
    ? t('predicate.never')
    : alternatives.reduce((first, second) =>
        t('predicate.or', { first, second }),
      );
}

function fieldText(path: string, t: Texts): string {
  const field = FILTER_FIELDS.find(each => FILTER_PATHS[each] === path);
  if (field) {
    return t(`predicate.field.${field}`);
  }
  const [, map, key] = /^metadata\.(label|annotation)s\.(.+)$/.exec(path) ?? [];
  if (map) {
    return t(map === 'label' ? 'predicate.label' : 'predicate.annotation', {
      key,
    });
  }
  return path.replace(/^(metadata|spec)\./, '');
}
