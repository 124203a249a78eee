import { Withdrawal } from './steps';

/** The withdrawal that the backend passes to steps. */
export interface EngineWithdrawal extends Withdrawal {
  /** Set if another promotion replaces this one, so no user chose to stop it. */
  isSuperseded?: boolean;
}
