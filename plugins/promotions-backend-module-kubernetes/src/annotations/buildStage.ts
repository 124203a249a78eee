import { controllerCheckType } from '@promotions/backstage-plugin-promotions-common/internal';
import { ALL_IMAGES } from '../workloads/imageVersion';
import { digest } from '../gitops/healthCheck';
import { keyOf, Member } from './member';

const MAX_NAME_LENGTH = 63;
const HASH_LENGTH = 6;

/** A member that runs the component's image. */
export interface Target {
  name: string;
  member: Member;
  /** Its value for the `argocd` or `kubernetes` key. */
  object: Record<string, string>;
}

/**
 * Builds an external stage. The members that run the component's image are its
 * targets, and the others add only their health.
 */
export function buildStage(
  name: string,
  members: Member[],
  repositories: Map<Member, string>,
): object {
  const targets = locateTargets(members, repositories);
  const objects = targets.map(it => it.object);
  const varying = Object.keys(objects[0]).filter(key =>
    objects.some(it => it[key] !== objects[0][key]),
  );
  const mapVarying = (valueOf: (key: string) => string) =>
    Object.fromEntries(varying.map(key => [key, valueOf(key)]));
  const hasSeveral = targets.length > 1;
  return {
    name,
    targets: targets.map(target => ({
      name: target.name,
      ...(hasSeveral && { labels: mapVarying(key => target.object[key]) }),
    })),
    ...(hasSeveral && { requiredTargets: 'all' }),
    promotion: {
      strategy: 'external',
      ...(hasSeveral && { forEachTarget: true }),
      [toolOf(members)]: {
        ...objects[0],
        ...mapVarying(key => `\${{ target.labels.${key} }}`),
      },
    },
    ...describeHealthMembers(members, targets),
  };
}

export function toolOf([{ selector }]: Member[]) {
  return selector ? 'kubernetes' : 'argocd';
}

export function locateTargets(
  members: Member[],
  repositories: Map<Member, string>,
): Target[] {
  const targets = [
    members.filter(it => repositories.has(it)),
    members.filter(it => repositories.size > 0 && !it.repositories),
    members.filter(it => it.repositories?.length !== 0),
    members,
  ].find(group => group.length > 0)!;
  const [anyRepository] = repositories.values();
  return targets.map(member => {
    const repository = repositories.get(member) ?? anyRepository;
    const revisionFrom = repository ? `image:${repository}` : ALL_IMAGES;
    return {
      name: chooseName(member, members),
      member,
      object: { ...locate(member), revisionFrom },
    };
  });
}

/** Returns the keys of a stage that watch its members other than the targets. */
export function describeHealthMembers(members: Member[], targets: Target[]) {
  const uses = toolOf(members);
  const conditions = members
    .filter(member => !targets.some(it => it.member === member))
    .map(member => ({
      type: controllerCheckType(uses, member),
      uses,
      with: {
        ...locate(member),
        ...(uses === 'argocd' && { external: true }),
        revisionFrom: [],
      },
    }));
  return conditions.length > 0
    ? { conditions, healthy: conditions.map(({ type }) => type) }
    : {};
}

function locate({
  cluster,
  namespace,
  name,
  selector,
}: Member): Record<string, string> {
  return { cluster, namespace, ...(selector ? { selector } : { name }) };
}

/** Returns the shortest valid name that no other member of the stage gets. */
function chooseName(member: Member, all: Member[]): string {
  const others = all.filter(it => it !== member).flatMap(listNames);
  return listNames(member).find(
    name => name.length <= MAX_NAME_LENGTH && !others.includes(name),
  )!;
}

function listNames(member: Member): string[] {
  const { name, instance, namespace } = member;
  const start = name.slice(0, MAX_NAME_LENGTH - HASH_LENGTH - 1);
  return [
    name,
    `${name}-${instance}`,
    `${name}-${namespace}`,
    `${start}-${digest(keyOf(member)).slice(0, HASH_LENGTH)}`,
  ].map(it =>
    it
      .toLowerCase()
      .replace(/[^a-z0-9]+/g, '-')
      .replace(/-$/, ''),
  );
}
