import { Environment } from '@promotions/backstage-plugin-promotions-common';
import { DeclarationsOf } from '@promotions/backstage-plugin-promotions-common/internal';
import { Knex } from 'knex';
import { Environments } from '../outbound/environments/Environments';

/** Combines the stored environments with the configured ones. */
export type EnvironmentsFrom = (stored: Environment[]) => Environments;

interface TransactionContext {
  environments(): Promise<Environments>;
  runnerOf: DeclarationsOf;
}

const contexts = new WeakMap<Knex, TransactionContext>();

export function provideContext(tx: Knex, context: TransactionContext): void {
  contexts.set(tx, context);
}

function contextOf(tx: Knex): TransactionContext {
  const context = contexts.get(tx);
  if (!context) {
    throw new Error('Only a write transaction has a context.');
  }
  return context;
}

/**
 * Reads the environments inside a write transaction. Their cache cannot be used
 * there, because it needs a second connection.
 */
export function environmentsIn(tx: Knex): Promise<Environments> {
  return contextOf(tx).environments();
}

/** Returns the lookup of registered steps inside a write transaction. */
export function declarationsIn(tx: Knex): DeclarationsOf {
  return contextOf(tx).runnerOf;
}
