import {
  Board,
  BoardStage,
} from '@promotions/backstage-plugin-promotions-common';
import { isDeepStrictEqual } from 'node:util';
import { StageName } from '../manifests';
import { World } from '../World';

export interface ExpectedStage {
  /** The version that the target must run. */
  runs: string;
  /** The state in `status` and on the card. */
  label: string;
  /** Text that `status` and `why` must contain. */
  says?: RegExp;
  /** The version to which the stage must offer a rollback. */
  wayBack?: string;
  /** The promoted version that a user took out. */
  revertedByHand?: string;
  /** Set if neither the overlay nor a report has named the version yet. */
  mayBeUnknown?: boolean;
}

export interface StepRecord {
  expected: Record<StageName, ExpectedStage>;
  notified: RegExp[];
  received: string[];
  /** Number of pull requests before the step. */
  earlierPulls: number;
}

/** A stage according to git and the target, with its expectation and its view on the board. */
export interface StageTruth {
  name: StageName;
  inGit: string;
  runs: string;
  hasPods: boolean;
  expected: ExpectedStage;
  view: BoardStage;
}

/** The truth at one moment, and the answers of the product that differ from it. */
export class Comparison {
  readonly problems: string[] = [];

  constructor(
    readonly world: World,
    readonly step: StepRecord,
    readonly board: Board,
    readonly stages: StageTruth[],
  ) {}

  /** The stages whose version the product must know, or claims to know. */
  get knownStages(): StageTruth[] {
    return this.stages.filter(
      it => it.view.serving || !it.expected.mayBeUnknown,
    );
  }

  /** Names freight by the tags of its images, followed by the raw value. */
  async versionsOf(
    held: { freight: Array<string | undefined>; value?: string } | undefined,
  ) {
    const { client, pipelineId } = this.world;
    const names: Array<string | undefined> = [];
    for (const id of held?.freight.flatMap(it => it ?? []) ?? []) {
      const { artifacts } =
        this.board.freight.find(it => it.id === id) ??
        (await client.getFreight(pipelineId, id));
      names.push(
        ...artifacts.map(it => (it.kind === 'image' ? it.tag : undefined)),
      );
    }
    return [...names, held?.value].filter(Boolean).join(', ');
  }

  equal(subject: string, found: unknown, truth: unknown): void {
    if (!isDeepStrictEqual(found, truth)) {
      this.problems.push(
        `${subject}: ${JSON.stringify(found)}, expected ${JSON.stringify(
          truth,
        )}`,
      );
    }
  }

  contains(subject: string, found: string, text = ''): void {
    if (!found.includes(text)) {
      this.problems.push(`${subject}: "${found.trim()}" lacks "${text}"`);
    }
  }

  match(subject: string, found: string, pattern: RegExp): void {
    if (!pattern.test(found)) {
      this.problems.push(`${subject}: "${found.trim()}", expected ${pattern}`);
    }
  }
}
