import { Browser, Person } from './Browser';
import { Demo } from './Demo';
import { InputName } from './Input';

export interface ScenarioContext {
  demo: Demo;
  /** Opens a browser session and signs the user in. */
  person: (...args: Parameters<Browser['person']>) => Promise<Person>;
}

/** An end-to-end user journey. */
export interface Scenario {
  name: string;
  /** Runs against a second demo, which has simulated history. */
  history?: boolean;
  /** Runs in the release suite instead of CI. It may depend only on other such scenarios. */
  releaseOnly?: boolean;
  run(context: ScenarioContext): Promise<void>;
}

/** A scenario that is independent of the input device. */
export interface Story extends Pick<Scenario, 'name' | 'releaseOnly'> {
  /** Whether the short run also has it by keyboard. */
  shortByKeyboard?: boolean;
  run(context: ScenarioContext & { input: InputName }): Promise<void>;
}

/** Runs the stories with the mouse, and then again with only the keyboard. */
export function withEachInput(...stories: Story[]): Scenario[] {
  return (['mouse', 'keyboard'] as const).flatMap(input =>
    stories.map(({ name, run, releaseOnly, shortByKeyboard }) => ({
      name: `${name}, by ${input}`,
      releaseOnly: releaseOnly || (input === 'keyboard' && !shortByKeyboard),
      run: ({ demo, person }) =>
        run({
          demo,
          input,
          person: (user, options) => person(user, { ...options, input }),
        }),
    })),
  );
}
