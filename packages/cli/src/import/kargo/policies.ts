import { matchesGlob } from '@promotions/backstage-plugin-promotions-common';
import { rankTags } from '@promotions/backstage-plugin-promotions-common/internal';
import { Resource } from '../Format';
import { SourceNode } from '../SourceNode';
import { ProjectContext } from './context';
import { expandBraces, toWholeMatch } from './patterns';

type Selector = (stage: Resource) => boolean;

/**
 * Translates the `spec` of a ProjectConfig, or of a Project before Kargo 1.5.
 * Selectors are resolved to the stages that they match today.
 */
export function translateProjectSpec(
  spec: SourceNode,
  stages: Resource[],
  project: ProjectContext,
): void {
  const remaining = new Set(stages);
  for (const policy of spec.get('promotionPolicies').items()) {
    const selector = policy.either('stageSelector', 'stage').required();
    const matches = selector.isMap
      ? readSelector(selector)
      : readName(selector);
    const promotes = policy.get('autoPromotionEnabled').boolean();
    const rollback = policy.get('autoRollback');
    if (rollback.exists) {
      rollback.ignore();
      rollback.changed(
        'The selected phases are not imported. To choose the failures that start a rollback, set `rollbackOn` in the generated policy. Open source Kargo ignores this field, so remove the policy if you do not want it.',
      );
    }
    if (promotes && !stages.some(matches)) {
      selector.changed('The policy matches no stage, so it is left out.');
    }
    // The first policy that matches a stage decides.
    for (const stage of [...remaining].filter(matches)) {
      remaining.delete(stage);
      const name = project.stageNames.get(stage.name) ?? stage.name;
      if (promotes) {
        project.needs.add({ type: 'autoPromotion', stage: name });
      }
      if (rollback.exists) {
        project.needs.add({ type: 'autoRollback', stage: name });
      }
    }
  }

  for (const receiver of spec.get('webhookReceivers').items()) {
    receiver.ignore();
    receiver.changed(
      'Webhooks are configured once for the whole installation. Until they are, polling finds new versions.',
    );
  }
  for (const links of [spec.get('freightLinks'), spec.get('stageLinks')]) {
    if (links.value()) {
      links.changed('Links are not imported.');
    }
  }
  for (const window of spec.get('promotionWindows').items()) {
    window.untranslated(
      'Promotion windows are not imported, so promotions are allowed at any time. Add a `window` to `gates`, or create a freeze.',
    );
  }
}

function readSelector(node: SourceNode): Selector {
  const name = node.get('name');
  const selectors: Selector[] = [
    ...(name.string() ? [readName(name)] : []),
    ...node
      .get('matchLabels')
      .entries()
      .map(([key, value]): Selector => {
        const expected = value.string();
        return ({ labels }) => labels[key] === expected;
      }),
    ...node.get('matchExpressions').items().map(readRequirement),
  ];
  // An unknown key must not turn into a selector that matches every stage.
  const isUnderstood = node
    .entries()
    .every(([key]) =>
      ['name', 'matchLabels', 'matchExpressions'].includes(key),
    );
  return stage => isUnderstood && selectors.every(matches => matches(stage));
}

function readName(node: SourceNode): Selector {
  const [, prefix, pattern] =
    /^(?:(glob|regexp?):)?(.*)$/s.exec(node.string() ?? '') ?? [];
  if (prefix === 'glob' && !pattern.includes('[')) {
    const globs = expandBraces(pattern) ?? [];
    return ({ name }) => globs.some(glob => matchesGlob(glob, name));
  }
  if (!prefix) {
    return ({ name }) => name === pattern;
  }
  // `rankTags` matches with RE2, as Kargo does.
  const rule = { regex: toWholeMatch([pattern]), select: 'lexical' } as const;
  const matches = (name: string) => rankTags([name], rule).ranked.length > 0;
  try {
    if (prefix !== 'glob') {
      matches('');
      return ({ name }) => matches(name);
    }
  } catch {
    // Reported below.
  }
  node.untranslated(
    'This pattern is invalid or not supported, so the policy is left out.',
  );
  return () => false;
}

function readRequirement(node: SourceNode): Selector {
  const key = node.get('key').required().string() ?? '';
  const values = node.get('values').strings();
  const operator = node.get('operator').required();
  switch (operator.string()) {
    case 'In':
      return ({ labels }) => values.includes(labels[key]);
    case 'NotIn':
      return ({ labels }) => !values.includes(labels[key]);
    case 'Exists':
      return ({ labels }) => Object.hasOwn(labels, key);
    case 'DoesNotExist':
      return ({ labels }) => !Object.hasOwn(labels, key);
    default:
      operator.untranslated(
        'Expected `In`, `NotIn`, `Exists` or `DoesNotExist`.',
      );
      return () => false;
  }
}
