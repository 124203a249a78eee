import { ActionsRegistryService } from '../../alpha';
import { Invocation } from './Invocation';
import { ActionsZod } from './schemas';

type Registration = Parameters<ActionsRegistryService['register']>[0];
type Schema = ReturnType<Registration['schema']['input']>;

export interface Action<
  Input extends Schema,
  Output extends Schema,
> extends Pick<Registration, 'name' | 'title' | 'description' | 'attributes'> {
  schema: {
    input: (z: ActionsZod) => Input;
    output: (z: ActionsZod) => Output;
  };
  run(input: Input['_output'], api: Invocation): Promise<Output['_output']>;
}

/** Checks the input and result of `run` against the schemas. */
export function defineAction<Input extends Schema, Output extends Schema>(
  action: Action<Input, Output>,
): Action<Schema, Schema> {
  return action;
}
