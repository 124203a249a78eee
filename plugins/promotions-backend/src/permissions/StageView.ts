/**
 * The stages of one pipeline that a caller may see. Removed and future stages
 * are visible only to a caller who may see every possible stage.
 */
export class StageView {
  readonly #visible: ReadonlySet<string>;
  readonly #declared: ReadonlySet<string>;

  constructor(
    declared: Array<{ name: string; visible: boolean }>,
    /** Whether every possible stage is visible, including undeclared ones. */
    readonly everything: boolean,
  ) {
    this.#declared = new Set(declared.map(({ name }) => name));
    this.#visible = new Set(
      declared.filter(({ visible }) => visible).map(({ name }) => name),
    );
  }

  sees(stage: string): boolean {
    return (
      this.#visible.has(stage) ||
      (this.everything && !this.#declared.has(stage))
    );
  }

  /** Names of the declared stages that are visible. */
  get visible(): string[] {
    return [...this.#visible];
  }
}
