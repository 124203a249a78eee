import { mentions } from '../../generate/environmentNames';
import { unique } from '../../generate/lists';
import { lastSegment } from '../chooseArtifact';
import { imageValues } from '../imageValues';
import { textAt } from '../Manifests';
import { Stage } from '../stages';
import { Rendering } from './Renderer';
import { Target } from './targets';

export const TRIAL = {
  tag: '999.0.0-trial',
  digest: `sha256:${'0'.repeat(64)}`,
};

export interface Verdict {
  status: 'proven' | 'not-checked' | 'disproven';
  reason: string;
}

export interface Comparison {
  target: Target;
  before: Rendering;
  after: Rendering;
}

/** Objects whose values reach a container only through a chart or an overlay. */
const INDIRECT = /^(HelmRelease|Application|ApplicationSet|Kustomization)$/;

function hasTrial(value: unknown): boolean {
  return Object.values(TRIAL).some(it => JSON.stringify(value).includes(it));
}

function imagesIn({ documents }: Rendering) {
  return documents
    .filter(({ value }) => !INDIRECT.test(`${value.kind}`))
    .flatMap(({ value }) =>
      imageValues(value).map(({ repository = '', tag, digest }) => ({
        repository,
        tag,
        digest,
        text: `${repository}${tag ? `:${tag}` : ''}${
          digest ? `@${digest}` : ''
        }`,
        object: `${value.kind} ${textAt(value, 'metadata', 'name')}`,
      })),
    );
}

/** Returns why a rendering is incomplete, if it is. */
function gapIn({ problem, omitted }: Rendering): string | undefined {
  const list = unique(omitted).join(', ');
  const gaps = [list && `helm ran without ${list}`, problem].filter(Boolean);
  return gaps.join(', and ') || undefined;
}

const disproven = (reason: string): Verdict => ({
  status: 'disproven',
  reason,
});
const notChecked = (reason: string): Verdict => ({
  status: 'not-checked',
  reason,
});

/** Judges a target of the stage itself, in which the image must change. */
export function judgeOwn(
  { target, before, after }: Comparison,
  { fields }: Stage,
  { component, image }: { component: string; image: string },
): Verdict {
  const names = [image, ...fields.flatMap(it => it.repository ?? [])].map(
    lastSegment,
  );
  const isOwn = (it: { repository: string }) =>
    names.includes(lastSegment(it.repository));
  const images = imagesIn(after);
  const changed = images.filter(it => hasTrial(it.text));
  const isNew = ({ tag, digest }: (typeof images)[number]) =>
    digest ? digest === TRIAL.digest : tag === TRIAL.tag;
  const others = changed.filter(it => !isOwn(it));
  // shop-migrations and shop/worker can belong to shop, or to another component.
  const foreign = others.find(
    it => !mentions(it.repository.split('/').slice(-2).join('/'), component),
  );
  const alsoChanged = unique(
    others.map(it => `${it.repository} in ${it.object}`),
  );
  const wrong = changed.find(it => isOwn(it) && !isNew(it));
  const stale = images.find(it => isOwn(it) && !isNew(it));
  const isChanged = hasTrial(after.documents);

  if (after.problem && !before.problem) {
    return disproven(`${target.path} no longer renders: ${after.problem}`);
  }
  if (foreign) {
    return disproven(
      `it also changes ${foreign.repository} in ${foreign.object}`,
    );
  }
  if (wrong) {
    return disproven(`${wrong.object} gets ${wrong.text}`);
  }
  if (changed.some(isOwn)) {
    const doubt =
      (stale &&
        `only some containers change: ${stale.object} keeps ${stale.text}`) ??
      (others.length > 0
        ? `it also changes ${alsoChanged.join(', ')}`
        : gapIn(after));
    return doubt
      ? notChecked(doubt)
      : {
          status: 'proven',
          reason: `changes ${unique(changed.map(it => it.object)).join(', ')}`,
        };
  }
  if (fields[0].chart && isChanged) {
    return notChecked('the version changes, but the chart needs a download');
  }
  if (stale && !after.problem) {
    return disproven(`${stale.object} keeps ${stale.text} in ${target.path}`);
  }
  if (!isChanged && target.isOverlay && after.documents.length > 0) {
    return disproven(`nothing changes in ${target.path}`);
  }
  return notChecked(
    gapIn(after) ?? 'the image is in no container that can be rendered offline',
  );
}

/** Judges a target of another environment, which must not change. */
export function judgeOther({ target, after }: Comparison): Verdict[] {
  if (hasTrial(after.documents)) {
    return [
      disproven(
        `it also changes ${target.path}, which needs a version of its own`,
      ),
    ];
  }
  const gap = gapIn(after);
  return gap
    ? [notChecked(`${target.path} reads the same file, and ${gap}`)]
    : [];
}
