import { Knex } from 'knex';
import { isPostgres } from '../sql/dialect';

/** What people know freight by. */
const FREIGHT = ['alias', 'origin', 'created_by'].map(own);

/** Where all of it is stored. */
const STORED = [...FREIGHT, ...['id', 'artifacts', 'labels'].map(own)];

/** Such words are stored as they are read. */
const PLAIN = /^[\w./:@-]+$/;

/** What people know a version by, of each artifact. */
const ARTIFACT = [
  'name',
  'version',
  'tag',
  'digest',
  'subject',
  'author',
  'branch',
];

/** JSON functions have columns with the same names. */
function own(column: string): string {
  return `freight.${column}`;
}

interface Dialect {
  /** Selects two texts of one freight, whose parts begin new lines. */
  texts: string;
  matches: string;
  /** Of a word anywhere, and at the beginning of a line. */
  patternsOf(word: string): [string, string];
}

// It does not read halves of characters, which a text that was cut can have.
const READABLE = String.raw`regexp_replace(freight.artifacts, '\\u(0000|d[89a-f][0-9a-f]{2})', '\\ufffd', 'gi')`;

const POSTGRES: Dialect = {
  texts: `select
      concat_ws(chr(10), ${FREIGHT.join(', ')},
        (select string_agg(label.key || '=' || label.value, chr(10))
          from json_each_text(cast(freight.labels as json)) as label),
        string_agg(concat_ws(chr(10), ${artifactTexts(
          field => `part->>'${field}'`,
        ).join(', ')}), chr(10))) as anywhere,
      concat(chr(10), freight.id, chr(10), string_agg(part->>'commit', chr(10))) as beginnings
    from json_array_elements(cast(${READABLE} as json)) as part`,
  matches: '~',
  patternsOf: word => {
    const pattern = inAnyCase(word, literal => `\\${literal}`);
    return [pattern, `\n${pattern}`];
  },
};

const SQLITE: Dialect = {
  texts: `select
      ${FREIGHT.join(' || char(10) || ')} || char(10) ||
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
    const pattern = inAnyCase(word, literal =>
      '*?['.includes(literal) ? `[${literal}]` : literal,
    );
    return [`*${pattern}*`, `*\n${pattern}*`];
  },
};

/** All versions of an origin have the address of the same git repository. */
function artifactTexts(valueOf: (field: string) => string): string[] {
  return [
    ...ARTIFACT.map(valueOf),
    `case ${valueOf('kind')} when 'image' then ${valueOf('repository')} end`,
  ];
}

/**
 * For `where`: each word of the text is in what people know the freight by, an
 * artifact or a label of it, whatever the case of its letters, or its id or a
 * commit begins with it. The pages search what they have in the same way.
 *
 * @internal
 */
export function isAbout(tx: Knex, text: string): Knex.Raw {
  const words = text.split(/\s+/).filter(Boolean);
  const { texts, matches, patternsOf } = isPostgres(tx) ? POSTGRES : SQLITE;
  // Most freight has no such word at all, which is found out without reading
  // JSON. Of the rest the texts are put together once for all words.
  const plain = words.filter(word => PLAIN.test(word));
  return tx.raw(
    [
      ...plain.map(() => `${STORED.join(" || ' ' || ")} ${matches} ?`),
      `exists (select 1 from (${texts}) as texts where ${words
        .map(() => `(anywhere ${matches} ? or beginnings ${matches} ?)`)
        .join(' and ')})`,
    ].join(' and '),
    [...plain.map(word => patternsOf(word)[0]), ...words.flatMap(patternsOf)],
  );
}

/**
 * A pattern that both databases have: what they themselves take for the same
 * letter depends on how they were set up.
 */
function inAnyCase(text: string, literally: (char: string) => string): string {
  return [...text]
    .map(char => {
      const cases = [char.toLowerCase(), char.toUpperCase()].filter(
        other => [...other].length === 1,
      );
      const letters = new Set([char, ...cases]);
      if (letters.size > 1) {
        return `[${[...letters].join('')}]`;
      }
      return /[!-/:-@[-`{-~]/.test(char) ? literally(char) : char;
    })
    .join('');
}
