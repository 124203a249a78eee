import type { StageDocument } from '@promotions/backstage-plugin-promotions-common';
import { member } from '../expressions/translate';
import {
  all,
  call,
  conditional,
  literal,
  missing,
  operation,
  path,
  Value,
} from '../expressions/Value';
import { Translation } from './types';

export type StepDocument = NonNullable<
  NonNullable<StageDocument['promotion']>['steps']
>[number];

const MAX_ID_LENGTH = 58;

/** A translated Kargo step, as later expressions see it. */
export interface Entry extends Pick<Translation, 'outputs' | 'isSkipped'> {
  alias: string;
  steps: StepDocument[];
  /** The steps of the task that this step calls. */
  task?: StepList;
}

/** The translated steps of a promotion template or of one call of a task. */
export class StepList {
  private readonly entries: Entry[] = [];
  private readonly ids = new Map<StepDocument, string>();

  /** @param outer - the list that calls this task */
  constructor(readonly outer?: StepList) {}

  add(entry: Entry): void {
    this.entries.push(entry);
  }

  /** Returns the id of a step. Steps get one only when they need it. */
  idOf(step: StepDocument, wanted = step.uses.replace(/^task:/, '')): string {
    const base =
      wanted
        .replace(/[^\w-]+/g, '-')
        .slice(0, MAX_ID_LENGTH)
        .replace(/^[^a-z]+|[-_]+$/gi, '') || 'step';
    // Avoid the caller's ids, because an equal id in the bundle would hide them. Also
    // avoid `step-1` and so on, which are the default ids of steps.
    const taken = [...this.ids.values(), ...(this.outer?.ids.values() ?? [])];
    let id = this.ids.get(step) ?? base.replace(/^step-(?=\d+$)/, 'step');
    for (let count = 2; !this.ids.has(step); count++) {
      if (taken.includes(id) || id in Object.prototype) {
        id = `${base}_${count}`;
      } else {
        this.ids.set(step, id);
      }
    }
    return id;
  }

  toDocument(): StepDocument[] {
    return this.entries
      .flatMap(({ steps }) => steps)
      .map(step => {
        const id = this.ids.get(step);
        const { uses, ...rest } = step;
        return { uses, ...(id && { id }), ...rest };
      });
  }

  has(alias: string): boolean {
    return this.find(alias.split('::')[0]) !== undefined;
  }

  outputs(alias: string, root = () => path('outputs')): Value {
    const [name, inner] = alias.split('::');
    const entry = this.find(name);
    if (!entry) {
      return missing(
        `No earlier step has the alias \`${alias}\`, so this fails in Kargo too.`,
      );
    }
    const outputsOf = (index: number) =>
      entry.steps[index]
        ? path(root(), this.idOf(entry.steps[index]))
        : literal({});
    if (entry.task) {
      return inner
        ? entry.task.outputs(inner, () => outputsOf(0))
        : entry.task.composedOutputs(() => outputsOf(0));
    }
    const value = entry.outputs?.(outputsOf) ?? {
      ...outputsOf(0),
      type: 'map',
    };
    if (!entry.steps[0]?.if) {
      return value;
    }
    // A skipped step has empty outputs here, and none in Kargo.
    const size = call('size', [outputsOf(0)], 'number');
    return { ...value, guards: [operation(size, '>', literal(0))] };
  }

  status(alias: string): Value {
    const entry = this.find(alias);
    const step = entry?.steps.at(-1);
    if (!step) {
      return literal('');
    }
    const id = this.idOf(step);
    const status = call('status', [{ cel: `'${id}'` }], 'string');
    return entry?.isSkipped
      ? conditional(
          all([
            operation(status, '==', literal('Succeeded')),
            entry.isSkipped(path('outputs', id)),
          ]),
          literal('Skipped'),
          status,
        )
      : status;
  }

  /** The outputs of a task are those of its `compose-output` steps. */
  private composedOutputs(root: () => Value): Value {
    return {
      label: 'outputs',
      field: name => {
        const values = this.entries
          .filter(({ steps: [step] }) => step?.uses === 'compose-output')
          .map(({ alias }) => member(this.outputs(alias, root), literal(name)))
          .filter(value => !value.reason);
        // The last step that ran wins.
        return values.length
          ? values.reduce((earlier, later) =>
              conditional(all(later.guards ?? []), later, earlier),
            )
          : missing(`The task has no output \`${name}\`.`);
      },
    };
  }

  private find(alias: string): Entry | undefined {
    return this.entries.filter(entry => entry.alias === alias).at(-1);
  }
}
