import type { TestCluster } from './TestCluster';
import type { Report } from './Report';

/** A fault to inject, and the checks that follow it. */
export interface Case {
  /** Printed in the report, and matched by `--only`. */
  name: string;
  /** Returns the violated invariants, or undefined if no fault was injected. */
  run(cluster: TestCluster, report: Report): Promise<string[] | undefined>;
}
