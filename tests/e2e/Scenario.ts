import { Browser, Person } from './Browser';
import { Demo } from './Demo';
import { InputName } from './Input';

export interface ScenarioContext {
  demo: Demo;
  /** Opens a browser for somebody and signs in. */
  person: (...args: Parameters<Browser['person']>) => Promise<Person>;
}

/** One thing that people do, from what they see first to what comes of it. */
export interface Scenario {
  name: string;
  run(context: ScenarioContext): Promise<void>;
}

/** A scenario that does not say how its people work the controls. */
export interface Story {
  name: string;
  run(context: ScenarioContext & { input: InputName }): Promise<void>;
}

/** The stories by mouse, and then once more by keyboard alone. */
export function byEitherInput(...stories: Story[]): Scenario[] {
  return (['mouse', 'keyboard'] as const).flatMap(input =>
    stories.map(({ name, run }) => ({
      name: `${name}, by ${input}`,
      run: ({ demo, person }) =>
        run({
          demo,
          input,
          person: (user, options) => person(user, { ...options, input }),
        }),
    })),
  );
}
