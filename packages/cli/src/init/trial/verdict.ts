import { mentions } from '../../generate/environmentNames';
import { unique } from '../../generate/lists';
import { imageValues, lastSegment } from '../imageValues';
import { nameIn } from '../Manifests';
import { Draft, Stage } from '../model';
import { Rendering } from './Renderer';
import { RenderTarget } from './targets';

export const TRIAL = {
  tag: '999.0.0-trial',
  digest: `sha256:${'0'.repeat(64)}`,
};

export interface Verdict {
  status: 'proven' | 'not-checked' | 'disproven';
  reason: string;
  /** The images that lose their digest. */
  unpinned?: string[];
}

/** Objects whose values reach a container only through a chart or an overlay. */
const INDIRECT = /^(HelmRelease|Application|ApplicationSet|Kustomization)$/;

function hasTrial(value: unknown): boolean {
  return Object.values(TRIAL).some(it => JSON.stringify(value).includes(it));
}

function imagesIn({ documents }: Rendering) {
  return documents
    .filter(({ value }) => value.kind && !INDIRECT.test(`${value.kind}`))
    .flatMap(({ value }) =>
      imageValues(value).map(({ repository = '', tag, digest }) => {
        const name = [repository, tag].filter(Boolean).join(':');
        const text = digest ? `${name}@${digest}` : name;
        const object = `${value.kind} ${nameIn(value)}`;
        return { repository, tag, digest, text, object };
      }),
    );
}

/** Returns why a rendering is incomplete, if it is. */
function gapIn({ problem, omitted }: Rendering): string | undefined {
  const list = unique(omitted).join(', ');
  const gaps = [list && `helm ran without ${list}`, problem].filter(Boolean);
  return gaps.join(', and ') || undefined;
}

export const disproven = (reason: string): Verdict => ({
  status: 'disproven',
  reason,
});
export const notChecked = (reason: string): Verdict => ({
  status: 'not-checked',
  reason,
});

/** Compares the renderings of a target. Only the stage's own image may change. */
export function judge(
  { path, ...target }: RenderTarget,
  before: Rendering,
  after: Rendering,
  { fields }: Stage,
  { component, artifact }: Draft,
): Verdict | [] {
  const isChanged = hasTrial(after.documents);
  const gap = gapIn(after);
  if (!target.isOwn) {
    if (isChanged) {
      return disproven(
        `it also changes ${path}, which needs a version of its own`,
      );
    }
    return gap ? notChecked(`${path} reads the same file, and ${gap}`) : [];
  }
  const names = [artifact, ...fields].map(it =>
    lastSegment(it.repository ?? artifact.repository),
  );
  const isOwn = (it: { repository: string }) =>
    names.includes(lastSegment(it.repository));
  const images = imagesIn(after);
  const changed = images.filter(it => hasTrial(it.text));
  const isNew = ({ tag, digest }: (typeof images)[number]) =>
    digest ? digest === TRIAL.digest : tag === TRIAL.tag;
  const others = changed.filter(it => !isOwn(it));
  // Images such as shop-migrations and shop/worker may belong to the component shop.
  // Only an image whose name does not mention the component counts as foreign.
  const foreign = others.find(
    it => !mentions(it.repository.split('/').slice(-2).join('/'), component),
  );
  const also = unique(others.map(it => `${it.repository} in ${it.object}`));
  const wrong = changed.find(it => isOwn(it) && !isNew(it));
  const stale = images.find(it => isOwn(it) && !isNew(it));
  const idOf = (it: (typeof images)[number]) => `${it.object} ${it.repository}`;
  const pinned = imagesIn(before).flatMap(it => (it.digest ? idOf(it) : []));
  const unpinned = changed
    .filter(it => !it.digest && pinned.includes(idOf(it)))
    .map(it => it.repository);

  if (after.problem && !before.problem) {
    return disproven(`${path} no longer renders: ${after.problem}`);
  }
  // The user may name a key that several images share.
  if (foreign && !fields.every(it => it.namedBy)) {
    return disproven(
      `it also changes ${foreign.repository} in ${foreign.object}`,
    );
  }
  if (wrong) {
    return disproven(`${wrong.object} gets ${wrong.text}`);
  }
  if (changed.some(isOwn)) {
    const objects = unique(changed.map(it => it.object)).join(', ');
    const doubt = [
      stale &&
        `only some containers change: ${stale.object} keeps ${stale.text}`,
      others.length > 0 && `it also changes ${also.join(', ')}`,
      gap,
    ].find(Boolean);
    const status = doubt ? 'not-checked' : 'proven';
    return { status, reason: doubt || `changes ${objects}`, unpinned };
  }
  if (fields[0].chart && isChanged) {
    return notChecked('the version changes, but the chart needs a download');
  }
  if (stale && !after.problem) {
    return disproven(`${stale.object} keeps ${stale.text} in ${path}`);
  }
  if (!isChanged && target.isOverlay && after.documents.length > 0) {
    return disproven(`nothing changes in ${path}`);
  }
  const reason = gap ?? 'the trial renders no container with the image';
  return notChecked(
    fields.some(it => [it.path, it.file].includes(path))
      ? reason
      : `in ${path}, ${reason}`,
  );
}
