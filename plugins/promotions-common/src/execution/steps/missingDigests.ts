import { Freight } from '../../model';
import { isUnlisted } from '../../versions/isUnlisted';
import { imagesIn } from '../../versions';

/** One character, so that no expression can turn it into a plausible value. */
const MISSING = '\uFFFF';

/**
 * Renders templates that may read an image digest, which a baseline can lack. `tag@digest`
 * then becomes `tag`. A value that is only the digest becomes `empty`, so that the step
 * clears the digest of the previous release. Any other use of a missing digest throws.
 */
export function allowMissingDigests<
  W extends { facts: { freight: Freight[] } },
  T,
>(work: W, empty: '' | undefined, render: (work: W) => T): T {
  try {
    // Templates that check `has(digest)` need no placeholder.
    return render(work);
  } catch (error) {
    if (!work.facts.freight.some(isUnlisted)) {
      throw error;
    }
    const freight = work.facts.freight.map(it =>
      isUnlisted(it) ? withPlaceholders(it) : it,
    );
    const clear = (key: string, value: unknown): unknown => {
      if (typeof value !== 'string' || !value.includes(MISSING)) {
        return value;
      }
      if (
        imagesIn(freight).some(it => value.endsWith(`${it.tag}@${MISSING}`))
      ) {
        return clear(key, value.slice(0, -2));
      }
      if (value !== MISSING) {
        throw error;
      }
      return empty;
    };
    const rendered = render({ ...work, facts: { ...work.facts, freight } });
    return JSON.parse(JSON.stringify(rendered, clear));
  }
}

function withPlaceholders(freight: Freight): Freight {
  const artifacts = freight.artifacts.map(it =>
    it.kind === 'image' ? { ...it, digest: it.digest ?? MISSING } : it,
  );
  return { ...freight, artifacts };
}
