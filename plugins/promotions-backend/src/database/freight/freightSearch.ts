import { Knex } from 'knex';
import { isPostgres } from '../sql/dialect';

/** Searchable columns of freight. */
const FREIGHT_COLUMNS = ['alias', 'origin', 'created_by'].map(qualify);

/** All columns that contain searchable text. */
const RAW_COLUMNS = [
  ...FREIGHT_COLUMNS,
  ...['id', 'artifacts', 'labels'].map(qualify),
];

/** Words that are stored verbatim in JSON, without escaping. */
const PLAIN = /^[\w./:@-]+$/;

/** Searchable fields of each artifact. */
const ARTIFACT_FIELDS = [
  'name',
  'version',
  'tag',
  'digest',
  'subject',
  'author',
  'branch',
];

/**
 * Qualifies a column, because the JSON functions have columns with the same
 * names.
 */
function qualify(column: string): string {
  return `freight.${column}`;
}

interface Dialect {
  /** Selects the two search texts of a freight, with one field per line. */
  texts: string;
  matches: string;
  /**
   * Returns the patterns that match a word anywhere and at the start of a line.
   */
  patternsOf(word: string): [string, string];
}

// Replaces NUL and surrogate escapes. Truncated text can contain lone
// surrogates, which PostgreSQL cannot parse.
const SANITIZED_ARTIFACTS = String.raw`regexp_replace(freight.artifacts, '\\u(0000|d[89a-f][0-9a-f]{2})', '\\ufffd', 'gi')`;

const POSTGRES: Dialect = {
  texts: `select
      concat_ws(chr(10), ${FREIGHT_COLUMNS.join(', ')},
        (select string_agg(label.key || '=' || label.value, chr(10))
          from json_each_text(cast(freight.labels as json)) as label),
        string_agg(concat_ws(chr(10), ${artifactTexts(
          field => `part->>'${field}'`,
        ).join(', ')}), chr(10))) as anywhere,
      concat(chr(10), freight.id, chr(10), string_agg(part->>'commit', chr(10))) as beginnings
    from json_array_elements(cast(${SANITIZED_ARTIFACTS} as json)) as part`,
  matches: '~',
  patternsOf: word => {
    const pattern = caseInsensitive(word, literal => `\\${literal}`);
    return [pattern, `\n${pattern}`];
  },
};

const SQLITE: Dialect = {
  texts: `select
      ${FREIGHT_COLUMNS.join(' || char(10) || ')} || char(10) ||
        coalesce((select group_concat(label.key || '=' || label.value, char(10))
          from json_each(freight.labels) as label), '') || char(10) ||
        coalesce(group_concat(${artifactTexts(
          field => `json_extract(part.value, '$.${field}')`,
        )
          .map(value => `coalesce(${value}, '')`)
          .join(' || char(10) || ')}, char(10)), '') as anywhere,
      char(10) || freight.id || char(10) ||
        coalesce(group_concat(json_extract(part.value, '$.commit'), char(10)), '') as beginnings
    from json_each(freight.artifacts) as part`,
  matches: 'glob',
  patternsOf: word => {
    const pattern = caseInsensitive(word, literal =>
      '*?['.includes(literal) ? `[${literal}]` : literal,
    );
    return [`*${pattern}*`, `*\n${pattern}*`];
  },
};

/**
 * Git repositories are excluded, because all versions of an origin share the
 * same URL.
 */
function artifactTexts(valueOf: (field: string) => string): string[] {
  return [
    ...ARTIFACT_FIELDS.map(valueOf),
    `case ${valueOf('kind')} when 'image' then ${valueOf('repository')} end`,
  ];
}

/**
 * Builds a case-insensitive `where` condition: every word must occur in a
 * searchable field, an artifact or a label, or be a prefix of the ID or of a
 * commit. The frontend filters loaded freight the same way.
 */
export function matchesSearch(tx: Knex, text: string): Knex.Raw {
  const words = text.split(/\s+/).filter(Boolean);
  const { texts, matches, patternsOf } = isPostgres(tx) ? POSTGRES : SQLITE;
  // A prefilter on the raw columns excludes most freight without parsing JSON.
  // For the rest, the search texts are built once for all words.
  const plain = words.filter(word => PLAIN.test(word));
  return tx.raw(
    [
      ...plain.map(() => `${RAW_COLUMNS.join(" || ' ' || ")} ${matches} ?`),
      `exists (select 1 from (${texts}) as texts where ${words
        .map(() => `(anywhere ${matches} ? or beginnings ${matches} ?)`)
        .join(' and ')})`,
    ].join(' and '),
    [...plain.map(word => patternsOf(word)[0]), ...words.flatMap(patternsOf)],
  );
}

/**
 * Builds a case-insensitive pattern from character classes, because the case
 * folding of both databases depends on their setup.
 */
function caseInsensitive(
  text: string,
  escapeChar: (char: string) => string,
): string {
  return [...text]
    .map(char => {
      const cases = [char.toLowerCase(), char.toUpperCase()].filter(
        other => [...other].length === 1,
      );
      const letters = new Set([char, ...cases]);
      if (letters.size > 1) {
        return `[${[...letters].join('')}]`;
      }
      return /[!-/:-@[-`{-~]/.test(char) ? escapeChar(char) : char;
    })
    .join('');
}
