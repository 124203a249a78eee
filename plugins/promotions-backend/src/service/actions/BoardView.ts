import {
  Board,
  BoardStage,
  Decision,
  FreightWithStatus,
} from '@promotions/backstage-plugin-promotions-common';
import {
  explainStage,
  memberDecisions,
  namedFacts,
  operations,
  setNameIn,
  StageExplanation,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { Invocation } from './Invocation';

/** The caller's board, which names versions and explains decisions. */
export class BoardView {
  readonly #freight: FreightWithStatus[];

  private constructor(
    readonly board: Board,
    private readonly older: FreightWithStatus[],
  ) {
    this.#freight = [...freightOn(board), ...older];
  }

  /** @param decisions - their freight is loaded if it is not on the board */
  static async load(
    api: Invocation,
    pipeline: string,
    decisions: Decision[] = [],
  ): Promise<BoardView> {
    const { body: board } = await api.call(operations.getBoard, {
      params: { id: pipeline },
    });
    const missing = new Set(decisions.flatMap(freightOf));
    freightOn(board).forEach(({ id }) => missing.delete(id));
    const older = await Promise.all(
      [...missing].map(id => api.store.getFreight(board.pipeline.id, id)),
    );
    return new BoardView(
      board,
      older.flatMap(freight => freight ?? []),
    );
  }

  stage(name: string): BoardStage | undefined {
    return this.board.stages.find(stage => stage.name === name);
  }

  /** Returns `1.2.0`, or `app 1.2.0 and chart 2.0.1` for a set. */
  version(ids: string[]): string {
    return setNameIn({ freight: this.#freight }, ids);
  }

  facts(stage: BoardStage) {
    return namedFacts({ freight: this.#freight }, stage);
  }

  explain(stage: BoardStage, decision?: Decision): StageExplanation {
    const { board, older: freight } = this;
    return explainStage({ board, stage, decision, freight });
  }

  /** Adds the version, the explanation and the caller's permissions. */
  describe(decision: Decision) {
    const stage = this.stage(decision.stage);
    return {
      ...decision,
      version: this.version(freightOf(decision)),
      ...(stage && {
        explanation: this.explain(stage, decision),
        findings: stage.findings,
        investigation: stage.investigation,
        permissions: stage.permissions,
      }),
    };
  }
}

export function freightOf(decision: Decision): string[] {
  return memberDecisions(decision).map(({ freight }) => freight);
}

function freightOn(board: Board): FreightWithStatus[] {
  return [...board.freight, ...(board.namedFreight ?? [])];
}
