import {
  Freight,
  Origin,
  Stage,
} from '@promotions/backstage-plugin-promotions-common';
import {
  displayVersion,
  findExcludedTags,
  mainOrigins,
  memberDecisions,
  originName,
  suggestFreight,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { isDeepStrictEqual } from 'node:util';
import { freightId } from '../../planner/versions/freightId';
import {
  EngineSnapshot,
  AccessSubject,
} from '../../engine/administration/rules';
import { querySnapshot } from '../../engine/changePipeline';
import { CheckedPipeline } from '../../execution/preflight/findProblems';
import {
  DiscoveryContext,
  listSubscription,
} from '../../integrations/discovery/pollSubscription';
import { readStates } from '../../integrations/discovery/readStates';
import { ok, open, Outcome, unchecked } from './items';

/** A pipeline as a document declares it, with what is stored of it so far. */
export type Subject = CheckedPipeline &
  AccessSubject & {
    stored?: EngineSnapshot;
    /** The polls that its stages share, by origin. */
    polls: Map<string, ReturnType<typeof listNewest>>;
  };

/** Finds the freight that a first promotion would have, and says whether later versions arrive. */
export async function findNextVersion(
  context: DiscoveryContext,
  subject: Subject,
  stage: Stage,
): Promise<{ freight: Freight[]; outcome: Outcome }> {
  const origins = subject.pipeline.origins.filter(({ name }) =>
    mainOrigins(stage.freight).includes(name),
  );
  const listed = await Promise.all(
    origins.map(origin => {
      const { polls } = subject;
      const poll =
        polls.get(origin.name) ?? listNewest(context, subject, origin);
      polls.set(origin.name, poll);
      return poll;
    }),
  );
  const newest = listed.flatMap(it => it.freight ?? []).slice(0, 1);
  const suggested = await findSuggested(context, subject, stage);
  // The stored versions predate a changed origin, so they may lack its digests.
  const isStored = origins.every(origin =>
    subject.stored?.pipeline.origins.some(it => isDeepStrictEqual(it, origin)),
  );
  const freight =
    (isStored ? [suggested, newest] : [newest, suggested]).find(
      it => it.length > 0,
    ) ?? [];
  const tried =
    freight.length > 0
      ? `Checked with ${freight.map(it => displayVersion(it)).join(', ')}.`
      : 'There is no version yet.';
  const problem =
    open(describeExcludedTags(subject)) ??
    open(listed.flatMap(it => it.problems));
  return { freight, outcome: problem ?? assessSource(subject, origins, tried) };
}

/** Compares the document's subscriptions with what the stored stages run. */
function describeExcludedTags({ stored, pipeline }: Subject): string[] {
  const { origins } = pipeline;
  const excluded = stored
    ? findExcludedTags({ ...stored, pipeline: { ...stored.pipeline, origins } })
    : [];
  return excluded.map(
    ({ stages: [{ name, tag }], fix }) =>
      `The subscription leaves out tags such as ${tag}, which ${name} runs. ${fix}`,
  );
}

function assessSource(
  { pipeline }: Subject,
  origins: Origin[],
  tried: string,
): Outcome {
  const unsubscribed = origins.filter(it => it.subscriptions.length === 0);
  if (unsubscribed.length === 0) {
    return ok(`${tried} The subscriptions find new versions.`);
  }
  const reporter = pipeline.stages.find(it => it.external);
  return reporter
    ? ok(`${tried} New versions arrive when ${reporter.name} runs them.`)
    : unchecked(
        `${tried} No subscription or external stage creates versions of ${originName(
          unsubscribed[0].name,
        )}. Unless a CI job creates them, add \`spec.image\`.`,
      );
}

/** Assembles freight from the newest artifacts of an origin, without storing it. */
async function listNewest(
  context: DiscoveryContext,
  subject: CheckedPipeline,
  origin: Origin,
): Promise<{ freight?: Freight; problems: Array<string | undefined> }> {
  // The empty pipeline ID yields fresh states. The stored ones may hold artifacts
  // that an earlier definition of the subscription found.
  const states = await readStates(context.access.store, '', origin);
  const results = await Promise.all(
    states.map(state => listSubscription(context, subject, origin, state)),
  );
  const artifacts = results.flatMap(it => it.newest ?? []);
  const problems = results.map(
    ({ state, newest }) =>
      state.error ??
      (newest ? undefined : (state.message ?? 'A subscription finds nothing.')),
  );
  if (artifacts.length === 0 || artifacts.length < results.length) {
    return { problems };
  }
  const freight = {
    id: freightId(origin.name, artifacts),
    origin: origin.name,
    alias: 'next',
    artifacts,
    metadata: {},
    labels: {},
    createdAt: context.access.now().toISOString(),
    createdBy: `origin:${origin.name}`,
  };
  return { freight, problems };
}

async function findSuggested(
  { access }: DiscoveryContext,
  { stored }: Subject,
  { name, freight: requests }: Stage,
): Promise<Freight[]> {
  const stage = stored?.pipeline.stages.find(it => it.name === name);
  if (!stored || !stage) {
    return [];
  }
  return querySnapshot(access, stored, snapshot => {
    const suggestion = suggestFreight({ snapshot, stage, now: access.now() });
    const members = suggestion ? memberDecisions(suggestion.decision) : [];
    return snapshot.freight.filter(
      ({ id, origin }) =>
        members.some(it => it.freight === id) &&
        requests.some(it => it.origin === origin),
    );
  });
}
