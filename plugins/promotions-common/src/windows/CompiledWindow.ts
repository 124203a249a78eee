import { IANAZone } from 'luxon';

/** The state of a window at an instant, and when it may change next. */
export interface WindowState {
  open: boolean;
  /** Epoch milliseconds, or Infinity if it never changes. */
  until: number;
}

/** A window prepared for evaluation. Instants are epoch milliseconds. */
export interface CompiledWindow {
  stateAt(instant: number): WindowState;
  readonly neverOpens: boolean;
  /** Its fixed start and end, if any. */
  readonly edges: readonly number[];
  /** Present if the window recurs. */
  readonly schedule?: {
    zone: IANAZone;
    duration: number;
    /** Average over a year. */
    startsPerDay: number;
    /** Whether it is limited to some months or days of the month. */
    hasDates: boolean;
    /** The months in which it starts, with January as 1. */
    months: readonly number[];
    /**
     * A day or a week, within those months. Absent if it is limited to days of
     * the month.
     */
    period?: number;
  };
}
