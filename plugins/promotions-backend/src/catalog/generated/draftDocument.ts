import {
  DocumentReach,
  DocumentRegistry,
} from '@promotions/backstage-plugin-promotions-common';
import {
  findExcludedTags,
  GIT_STEP,
  registryUrl,
} from '@promotions/backstage-plugin-promotions-common/internal';
import {
  DraftAccess,
  DraftSpec,
} from '@promotions/backstage-plugin-promotions-node/internal';
import { Document, isMap, isSeq, Scalar, YAMLMap } from 'yaml';
import { toDocument } from './renderDocument';
import { sharePromotion } from './sharePromotion';

const COMMENT_LINE = /\S.{0,88}(?=\s|$)|\S+/g;

/** The grant checks that a draft needs. Each returns its refusal. */
export interface DraftReach extends DocumentReach {
  files?(repository: string, paths: string[]): string | undefined;
  registry?(url: string): string | undefined;
}

export type DraftSnapshot = Parameters<typeof findExcludedTags>[0];

/** Allows only what the entity's grants cover, and an installed module can do. */
export function createDraftAccess(
  reach: DraftReach,
  { freightSources, steps }: DocumentRegistry,
): DraftAccess {
  return {
    mayPoll: image =>
      freightSources.has('image') && !reach.registry?.(registryUrl(image)),
    mayFillIn: (repository, folder) =>
      steps.has(GIT_STEP.clone) &&
      !reach.repository(repository) &&
      // A grant without `paths` reads every folder, which an external stage needs.
      (reach.files?.(repository, []) !== undefined ||
        // A grant can name the folder, or only the file that a promotion changes.
        [folder, `${folder}/kustomization.yaml`].some(
          path => !reach.files?.(repository, [path]),
        )),
  };
}

/** Writes the document that a team starts with, with comments on what it must add. */
export function draftDocument(
  entity: Record<string, unknown>,
  draft: DraftSpec,
  snapshot: DraftSnapshot,
): string {
  const document = new Document(
    toDocument(entity, sharePromotion(draft.spec)),
    { aliasDuplicateObjects: false },
  );
  const spec = document.get('spec') as YAMLMap;
  const stages = spec.get('stages');
  for (const stage of isSeq<YAMLMap>(stages) ? stages.items : []) {
    const [promotion, targets] = [stage.get('promotion'), stage.get('targets')];
    if (isMap(promotion)) {
      promotion.flow = promotion.items.length === 1;
    }
    for (const target of isSeq<YAMLMap>(targets) ? targets.items : []) {
      target.flow = true;
    }
  }
  const commentBefore = (index: number, lines: string[]) => {
    const key = spec.items[index].key as Scalar;
    key.commentBefore = [key.commentBefore ?? [], lines.map(it => ` ${it}`)]
      .flat()
      .join('\n');
  };
  commentBefore(draft.spec.image ? 1 : 0, describeImage(draft, snapshot));
  commentBefore(spec.items.length - 1, draft.notes.flatMap(wrap));
  return document.toString({ lineWidth: 0 });
}

function describeImage({ image, spec }: DraftSpec, snapshot: DraftSnapshot) {
  if (!image) {
    return [];
  }
  const subscriptions = [{ uses: 'image', config: { repository: image } }];
  const { pipeline } = snapshot;
  const origins = pipeline.origins.map(it => ({ ...it, subscriptions }));
  const [excluded] = findExcludedTags({
    ...snapshot,
    pipeline: { ...pipeline, origins },
  });
  if (!spec.image) {
    return [
      ...wrap(
        'To discover new versions, name the registry that gets your builds. A grant must cover it.',
      ),
      excluded?.line ?? `image: ${image}`,
    ];
  }
  return excluded
    ? [
        ...wrap(
          `The line above leaves out tags such as ${excluded.stages[0].tag}. To include them, replace it with:`,
        ),
        excluded.line,
      ]
    : [];
}

function wrap(text: string): string[] {
  return text.match(COMMENT_LINE) ?? [];
}
