import { Resource } from '../Format';
import { ProjectContext } from './context';
import { KARGO_GROUP } from './projects';

/** Reports the roles that allow promotions, which only a permission policy can replace. */
export function reportPermissions(
  members: Resource[],
  stages: Resource[],
  { needs }: ProjectContext,
): void {
  needs.add({
    type: 'note',
    text: "Kargo's roles are not imported. With the recommended permission policy, a component's owners and the `releaseManagers` under `permission.promotions` may promote.",
  });
  for (const { group, kind, name, node } of members) {
    if (group !== 'rbac.authorization.k8s.io' || !kind.endsWith('Role')) {
      continue;
    }
    const allowed = new Set<string>();
    for (const rule of node.get('rules').items()) {
      const has = (key: string, value: string) =>
        rule
          .get(key)
          .strings()
          .some(item => item === value || item === '*');
      if (
        rule.get('apiGroups').strings().includes(KARGO_GROUP) &&
        has('resources', 'stages') &&
        has('verbs', 'promote')
      ) {
        const names = rule.get('resourceNames').strings();
        stages
          .filter(stage => names.length === 0 || names.includes(stage.name))
          .forEach(stage => allowed.add(stage.name));
      }
    }
    if (allowed.size > 0) {
      const text = `${kind} ${name} may promote to ${[...allowed].join(', ')}.`;
      node.untranslated(
        `Permissions are not imported: ${text} Restrict promotions in Backstage's permission policy.`,
      );
      needs.add({ type: 'note', text: `In Kargo, ${text}` });
    }
  }
}
