import { Artifact } from '../model';
import { compareText } from '../lib/time/instant';
import { readVersion } from './version';

/** The position of an artifact within a sequence of comparable ones. */
export interface Rank {
  /** Identifies the artifact and its version scheme. */
  sequence: string;
  /** Ascending ASCII sort key, without spaces. */
  key: string;
}

/** Compares the first sequence of `a` in which both differ; 0 if none does. */
export function compareRanks(a: readonly Rank[], b: readonly Rank[]): number {
  for (const { sequence, key } of a) {
    const other = b.find(rank => rank.sequence === sequence);
    if (other && other.key !== key) {
      return compareText(key, other.key);
    }
  }
  return 0;
}

/** Ranks an artifact by the order from its source, or else by its version. */
export function rankOf(artifact: Artifact): Rank | undefined {
  const { by, value = '', scope = '' } = artifact.order ?? {};
  const sequence = `${artifact.kind}/${artifact.name} ${by} ${scope}`;
  switch (by) {
    case 'version': {
      const version = readVersion(value);
      return version && { sequence, key: version.key };
    }
    case 'number':
    case 'history': {
      const digits = /^0*(\d+)$/.exec(value)?.[1];
      return digits === undefined
        ? undefined
        : { sequence, key: String(digits.length).padStart(3, '0') + digits };
    }
    case 'text':
      return { sequence, key: value.replace(/[^!-~]/g, '~') };
    case 'time':
      return undefined;
    default:
      return versionRankOf(artifact);
  }
}

/** A long number that is not part of a dotted version. */
const LONG_NUMBER = /(?<![0-9a-z]|^\D*(?:\d+\.)+)\d{7,}(?![0-9a-z]|\.\d)/gi;

const DATE = /^(?:19|20)\d\d(?:0[1-9]|1[0-2])[0-3]\d(?:\d\d){0,3}$/;

/** A build number, such as `1042` or `1042-main`. */
const COUNTER = /^\d+(?!\.?\d)/;

/** Ranks an artifact by its tag or version. Hashes and names have no rank. */
export function versionRankOf(artifact: Artifact): Rank | undefined {
  const declared =
    artifact.kind === 'image' || artifact.kind === 'commit'
      ? (artifact.tag ?? '')
      : artifact.version;
  // Treat a long number as a hash, unless it is a date. One in 40 short commit hashes has only
  // digits, and would otherwise rank as a very high version.
  const text = declared.replace(LONG_NUMBER, digits =>
    DATE.test(digits) ? digits : 'fffffff',
  );
  const version = readVersion(text);
  if (!version) {
    return undefined;
  }
  const isCounter = version.line === '' && COUNTER.test(text);
  return {
    sequence: `${artifact.kind}/${artifact.name} ${
      isCounter ? '#' : version.line
    }`,
    key: version.key,
  };
}
