import {
  annotationOf,
  IMAGE_ANNOTATION,
  refOf,
} from '@promotions/backstage-plugin-promotions-common/internal';
import {
  DraftAccess,
  DraftSpec,
  GeneratedSpec,
  Generation,
  PipelineGenerator,
} from '@promotions/backstage-plugin-promotions-node/internal';
import { assignStages, ONLY_STAGE } from './assignStages';
import { buildStage } from './buildStage';
import { chooseImage } from './chooseImage';
import { draftSpec } from './draftSpec';
import { keyOf, Member } from './member';
import { Entity, FoundMembers, MemberSource } from './MemberSource';
import { StageRow, StageTable } from './settings';

/** A stage can have 100 conditions, and a wide selector must not watch the whole company. */
const MAX_MEMBERS = 100;

/** Generates external stages from the annotations of Backstage's Argo CD and Kubernetes plugins. */
export class AnnotationGenerator implements PipelineGenerator<Member[]> {
  readonly annotations: string[];

  /** @param sources - an entity gets its stages from the first that selects anything */
  constructor(
    private readonly sources: MemberSource[],
    private readonly table: StageTable,
  ) {
    this.annotations = sources.flatMap(it => it.annotations);
  }

  onChange(listener: () => void): void {
    this.sources.forEach(it => it.onChange(listener));
  }

  async read(): Promise<Generation<Member[]>> {
    const readings = await Promise.all(this.sources.map(it => it.read()));
    return {
      instances: readings.flatMap(it => it.instances),
      generate: async (entity, previous = []) => {
        const problems: string[] = [];
        for (const [n, source] of this.sources.entries()) {
          if (isAnnotated(entity, source)) {
            const found = await readings[n].findMembers(entity, previous);
            problems.push(...found.problems);
            if (found.members.length > 0) {
              return this.#generate(entity, source, { ...found, problems });
            }
          }
        }
        return { problems, unmatched: [] };
      },
      listUnselected: entities =>
        readings.flatMap(it => it.listUnselected(entities)),
    };
  }

  draft(entity: Entity, members: Member[], access: DraftAccess): DraftSpec {
    const { repositories } = chooseEntityImage(entity, members);
    return draftSpec(this.#groupByStage(members), repositories, access);
  }

  #groupByStage(all: Member[]) {
    const order = [...this.table.rows.map(it => it.name), ONLY_STAGE];
    return [...new Set(order)]
      .map(name => ({ name, members: all.filter(it => it.stage === name) }))
      .filter(({ members }) => members.length > 0);
  }

  #generate(
    entity: Entity,
    source: MemberSource,
    found: FoundMembers,
  ): GeneratedSpec<Member[]> {
    const { rows, key } = this.table;
    const sorted = [...found.members].sort((a, b) =>
      keyOf(a) < keyOf(b) ? -1 : 1,
    );
    const present = assignStages(
      sorted.filter(it => !it.missingSince),
      rows,
      nameOf(entity),
    );
    const members = [
      ...present,
      ...sorted.filter(
        it =>
          it.missingSince && !present.some(({ stage }) => stage === it.stage),
      ),
    ];
    const staged = members.filter(({ stage }) => stage);
    if (staged.length > MAX_MEMBERS) {
      const { members: noun, selector } = source.words;
      const problem = `Its stages have ${staged.length} ${noun}, and the limit is ${MAX_MEMBERS}. Use a narrower ${selector}.`;
      return { problems: [problem], unmatched: [] };
    }
    const { repositories, problem } = chooseEntityImage(entity, staged);
    const stages = this.#groupByStage(staged).map(it =>
      buildStage(it.name, it.members, repositories),
    );
    return {
      ...(stages.length > 0 && {
        spec: { stages },
        state: staged,
        finalStages: findFinalStages(staged, rows),
      }),
      problems: found.problems.concat(problem ?? []),
      unmatched: members
        .filter(({ stage }) => !stage)
        .slice(0, MAX_MEMBERS)
        .map(member => ({
          instance: member.instance,
          namespace: member.namespace,
          name: member.name,
          url: source.urlOf?.(member),
          reason: `It is named like a preview, or its name, labels and destination match no single stage. If it belongs to a stage, an administrator can replace the default table with ${key}.`,
        })),
      notify: source.settings.notify,
    };
  }
}

/**
 * Returns the stages that count as production: the last stage of the table, or
 * a component's only stage if no row names it. The component's own last stage
 * is not enough, because that may be `test`.
 */
function findFinalStages(staged: Member[], rows: StageRow[]): string[] {
  const table = [...new Set(rows.map(it => it.name))];
  const names = [...new Set(staged.map(it => it.stage!))];
  return names.filter(name =>
    table.includes(name) ? name === table.at(-1) : names.length === 1,
  );
}

function chooseEntityImage(entity: Entity, members: Member[]) {
  const annotation = annotationOf(entity, IMAGE_ANNOTATION)?.trim();
  return chooseImage(members, nameOf(entity), annotation);
}

function nameOf(entity: Entity): string {
  return refOf(entity).split('/')[1];
}

function isAnnotated(entity: Entity, { annotations }: MemberSource): boolean {
  return annotations.some(key => annotationOf(entity, key) !== undefined);
}
