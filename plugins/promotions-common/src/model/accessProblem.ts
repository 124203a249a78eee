/** A gap in the configuration that blocks a stage. */
export type AccessProblem = {
  /**
   * `grant`: the stage pushes where it may only read. `rule`: a rule that may be
   * meant for it cannot apply. `destination`: it would write to a new place
   * outside every environment.
   */
  cause: 'grant' | 'rule' | 'destination';
  message: string;
  /** Whether it also blocks a rollback. */
  stopsRollback: boolean;
};
