import { TestGithub } from '@promotions/testkit/github';
import { Cluster } from '../../../plugins/promotions-backend-module-kubernetes/src/cluster';
import { buildDeployment } from './manifests';
import { FIRST_VERSION, Setup, StageName } from './setup';

export const NEXT_VERSION = '1.1.0';

const PODS = { apiVersion: 'v1', plural: 'pods' };
const DEPLOYMENTS = { apiVersion: 'apps/v1', plural: 'deployments' };

/** The means to change one component, as its team would. */
export interface Team {
  name: string;
  image: string;
  github: TestGithub;
  /** The namespace of `dev`. */
  dev: Cluster;
  /** Pushes the next version of the image, or of the one with this suffix. */
  push(suffix?: string): Promise<void>;
  setCrashing(isCrashing: boolean): void;
  /** Commits the other workloads of `dev`, which no promotion updates. */
  setOthers(workloads: object[]): Promise<void>;
  startAnyway(stage: StageName): Promise<void>;
  waitForFinding(stage: StageName, text: RegExp): Promise<void>;
}

/** A component for which the usual signs of a healthy release are not enough. */
export interface Layout {
  name: string;
  transport: Extract<Setup['transport'], 'api' | 'kubernetes' | 'workloads'>;
  /** The workloads whose images the promotions set. Defaults to one Deployment. */
  workloads?(image: string): object[];
  others?(image: string): object[];
  /** The suffixes of further images of the version. */
  suffixes?: string[];
  /** Replaces keys of the stages' `promotion`. */
  promotion?: Partial<Record<StageName, object>>;
  /** Brings the next version to the point at which automation must wait. Defaults to pushing it. */
  release?(team: Team): Promise<void>;
  /** The stage whose files must keep their version. Defaults to `prod`. */
  held?: StageName;
  /** Patterns that the findings of each stage must match while the policy waits. */
  says: Partial<Record<StageName, RegExp>>;
  /** Removes or accepts the cause, after which the release must continue by itself. */
  repair?(team: Team): Promise<void>;
  /** Defaults to ready pods of the next version. */
  podsAfterwards?: string;
}

function buildStatefulSet(
  image: string,
  replicas: number,
  updateStrategy: object,
) {
  const { spec, ...deployment } = buildDeployment('web', image, replicas);
  const { progressDeadlineSeconds, ...shared } = spec;
  return [
    { ...deployment, kind: 'StatefulSet', spec: { ...shared, updateStrategy } },
  ];
}

const onDelete = (transport: Layout['transport'], dev: RegExp): Layout => ({
  name: `on-delete-${transport}`,
  transport,
  workloads: image => buildStatefulSet(image, 1, { type: 'OnDelete' }),
  says: { dev },
  repair: team => team.dev.delete(PODS, 'web-0'),
});

const buildWorker = (image: string, version = FIRST_VERSION) => [
  buildDeployment('worker', `${image}:${version}`, 1),
];

const HAS_OLD_PODS = /^unproven: .*has not replaced the previous version/m;

export const LAYOUTS: Layout[] = [
  onDelete('workloads', /Delete its pods in dev/),
  onDelete('api', /Delete its pods in dev/),
  onDelete(
    'kubernetes',
    /^running: .*StatefulSet web still has its previous pods/m,
  ),
  {
    name: 'partition',
    transport: 'kubernetes',
    workloads: image =>
      buildStatefulSet(image, 2, { rollingUpdate: { partition: 1 } }),
    says: {
      dev: /^running: .*StatefulSet web may still have its previous pods/m,
      prod: HAS_OLD_PODS,
    },
  },
  ...(['workloads', 'kubernetes'] as const).map((transport): Layout => ({
    name: `two-deployments-${transport}`,
    transport,
    others: buildWorker,
    says: {
      dev: /^running: .*Deployment worker still has 1.0.0/m,
      prod: HAS_OLD_PODS,
    },
    repair: team => team.setOthers(buildWorker(team.image, NEXT_VERSION)),
  })),
  {
    name: 'leftover',
    transport: 'workloads',
    others: buildWorker,
    async release(team) {
      await team.setOthers([]);
      await team.push();
    },
    says: {
      dev: /^running: .*Deployment worker is not in git/m,
      prod: HAS_OLD_PODS,
    },
    repair: team => team.dev.delete(DEPLOYMENTS, 'worker'),
  },
  {
    name: 'two-images',
    transport: 'workloads',
    suffixes: ['-worker'],
    workloads: image => [
      buildDeployment('web', image, 1),
      buildDeployment('worker', `${image}-worker`, 1),
    ],
    held: 'dev',
    says: { dev: /^unproven: .*half of a release.*Wait for the other image/m },
    repair: team => team.push('-worker'),
  },
  {
    name: 'unwatched',
    transport: 'workloads',
    promotion: { dev: { argocd: undefined } },
    async release(team) {
      team.setCrashing(true);
      await team.push();
    },
    says: {
      dev: /^committed: 1.1.0/m,
      prod: /^unproven: .*allowUnwatchedUpstream/m,
    },
  },
  {
    name: 'open-pull-request',
    transport: 'workloads',
    promotion: { prod: { strategy: 'pull-request', merge: true } },
    async release(team) {
      team.github.repo.mergeableState = 'blocked';
      await team.push();
      await team.waitForFinding('prod', /^waitingForMerge/m);
      team.setCrashing(true);
      await team.waitForFinding('prod', /^mergeBlocked/m);
      team.github.repo.mergeableState = 'clean';
    },
    says: { prod: /^mergeBlocked: .*Start anyway/m },
    repair: team => team.startAnyway('prod'),
    podsAfterwards: `${NEXT_VERSION} not ready`,
  },
];
