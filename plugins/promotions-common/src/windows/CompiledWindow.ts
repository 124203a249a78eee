import { IANAZone } from 'luxon';

/** How a window is at an instant, and when it may be otherwise. */
export interface WindowState {
  open: boolean;
  /** Milliseconds since 1970; Infinity: it stays so. */
  until: number;
}

/** A window made ready to be asked. Instants are milliseconds since 1970. */
export interface CompiledWindow {
  stateAt(instant: number): WindowState;
  /** There is no instant at which it is open. */
  readonly neverOpens: boolean;
  /** Its beginning and its end, where it has them. */
  readonly edges: readonly number[];
  /** Present if the window recurs. */
  readonly schedule?: {
    zone: IANAZone;
    duration: number;
    /** Average over a year. */
    startsPerDay: number;
    /** Whether it is limited to some months or days of the month. */
    hasDates: boolean;
    /** The months in which it starts, from 1. */
    months: readonly number[];
    /** A day or a week, within those months. Absent if it names days of the month. */
    period?: number;
  };
}
