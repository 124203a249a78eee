import { TrainMember } from '@promotions/backstage-plugin-promotions-common';
import { Commits, FilesFold } from '../promotion/Changes';
import { useChanges, useComparison } from '../promotion/Changes/useChanges';

type Subject = Pick<TrainMember, 'pipeline' | 'stage' | 'freight' | 'replaces'>;

/** The commits of a member, and the files that it would change unless it has started. */
export function MemberChanges({
  member,
  hasStarted,
}: {
  member: Subject;
  hasStarted: boolean;
}) {
  const { pipeline, stage, freight, replaces } = member;
  const [first, ...others] = freight.map(it => it.id);
  return (
    <>
      {freight.map(({ id, origin }) => {
        const from = replaces.find(it => it.origin === origin)?.id;
        // Once the promotion has started, the stage may already have the
        // version, and comparing with the stage would show no commits. Compare
        // with the replaced version instead.
        return hasStarted && from ? (
          <PastCommits key={id} pipelineId={pipeline.id} from={from} to={id} />
        ) : (
          <ComingCommits
            key={id}
            pipelineId={pipeline.id}
            stage={stage}
            freight={id}
          />
        );
      })}
      {first && !hasStarted && (
        <FilesFold
          key={[first, ...others].join()}
          pipelineId={pipeline.id}
          stage={stage}
          freight={first}
          with={others.length > 0 ? others : undefined}
        />
      )}
    </>
  );
}

function ComingCommits({
  pipelineId,
  ...target
}: {
  pipelineId: string;
  stage: string;
  freight: string;
}) {
  return <Commits changes={useChanges(pipelineId, target)} />;
}

function PastCommits({
  pipelineId,
  ...range
}: {
  pipelineId: string;
  from: string;
  to: string;
}) {
  return <Commits changes={useComparison(pipelineId, range)} />;
}
