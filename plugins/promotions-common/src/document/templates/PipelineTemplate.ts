import { z } from 'zod';
import { MAX_TEMPLATE_BYTES, MAX_TEMPLATE_VERSION } from './limits';
import { prepareExpressions } from '../checks/prepareExpressions';
import { Cursor } from '../Cursor';
import { checkSchema } from '../issues';
import { coerceToSchema, setAt, TextAt } from '../meaning/coerce';
import { overrunError } from '../overrun';
import { readSource } from '../parse';
import { formatPath } from '../path';
import { DocumentRegistry, ParsePipelineOptions } from '../registry';
import { Report } from '../Report';
import { nameField, parameterNameField } from '../schema/fields';
import { API_VERSION } from '../schema/pipeline';
import { readYaml } from '../yaml/read';
import { SourceDocument } from '../yaml/SourceDocument';
import { evaluator } from '../../expression/evaluate';
import { limits } from '../../expression/limits';
import { DocumentError, Pipeline } from '../../model';
import { TEMPLATE_PARAMETERS_ANNOTATION } from '../../model/annotations';
import { Budget, chargeNode, Work } from '../../lib/budget';
import {
  Placeholder,
  renderPlaceholder,
  findPlaceholders,
  reportErrors,
} from './placeholders';
import {
  coerceDefaults,
  parameterSchema,
  preparePatterns,
  valuesSchema,
} from './parameters';
import { annotationOf, pipelineNamesOf, describeEntity } from './entity';
import {
  applyShape,
  checkConditions,
  omittedStages,
  stageKeyOf,
  toPipelineStages,
  wrapConditions,
} from './shape';

/** The rest of `spec` is checked as a pipeline. */
export const templateSchema = z.strictObject({
  apiVersion: z.literal(API_VERSION),
  kind: z.literal('PipelineTemplate'),
  metadata: z.strictObject({
    name: nameField('Name of the template.'),
    version: z.int().min(1).max(MAX_TEMPLATE_VERSION),
    description: z.string().optional(),
  }),
  spec: z.looseObject({
    parameters: z
      .record(parameterNameField('Name of the parameter.'), parameterSchema)
      .default({}),
  }),
});

/** The result of rendering a template for one component. */
export type RenderedTemplate =
  | { pipeline: Pipeline; source: string; errors?: undefined }
  | { errors: DocumentError[]; pipeline?: undefined; source?: undefined };

/**
 * One version of a template. Its YAML is parsed once and values are inserted
 * into the result, so a component's values are never parsed as YAML.
 *
 * Each method has the budget of one file, and yields after every slice of work.
 */
export class PipelineTemplate {
  private constructor(
    readonly metadata: { name: string; version: number; description?: string },
    private readonly source: SourceDocument,
    private readonly spec: string,
    private readonly values: z.ZodType,
    private readonly placeholders: Placeholder[],
  ) {}

  /** Parses a template, and returns it or its errors. */
  static read(
    text: string,
  ): Generator<void, PipelineTemplate | DocumentError[]> {
    return new Budget().run(PipelineTemplate.#read(text), overrun => [
      overrunError(overrun, undefined),
    ]);
  }

  static *#read(text: string): Work<PipelineTemplate | DocumentError[]> {
    const fileError = (message: string) => [
      { path: '', line: 0, column: 0, message },
    ];
    if (new TextEncoder().encode(text).length > MAX_TEMPLATE_BYTES) {
      return fileError(
        `A template can have at most ${MAX_TEMPLATE_BYTES} bytes. Make it smaller.`,
      );
    }
    const { documents, errors } = yield* readYaml(text, MAX_TEMPLATE_BYTES);
    if (errors.length > 0) {
      return errors;
    }
    if (documents.length > 1) {
      return fileError(
        'The text contains several documents. Provide each version separately.',
      );
    }
    const [source] = documents;
    const report = new Report(source);
    function* check(): Work<PipelineTemplate | undefined> {
      const specCursor = new Cursor(source.value).get('spec');
      wrapConditions(source.value);
      yield* preparePatterns(specCursor.get('parameters'));
      yield* prepareExpressions(specCursor);
      let checked = checkSchema(templateSchema, source.value);
      if (checked.issues) {
        const textAt: TextAt = path => source.textAt(path);
        yield* coerceDefaults(specCursor.get('parameters'), textAt);
        yield* coerceToSchema(templateSchema, source.value, textAt);
        checked = checkSchema(templateSchema, source.value);
      }
      if (checked.issues) {
        for (const { path, message, at } of checked.issues) {
          report.add(path, message, at);
        }
        return undefined;
      }
      const { parameters, ...spec } = checked.data.spec;
      for (const [name, { default: value }] of Object.entries(parameters)) {
        if (String(value).includes('${{')) {
          report.add(
            ['spec', 'parameters', name, 'default'],
            'A default must be a literal value. Move the expression to where the parameter is used.',
          );
        }
      }
      const placeholders = yield* findPlaceholders(
        { spec },
        Object.keys(parameters),
        report,
      );
      if (report.errors.length === 0) {
        checkConditions({ spec }, placeholders, report);
      }
      return new PipelineTemplate(
        checked.data.metadata,
        source,
        JSON.stringify(spec),
        valuesSchema(parameters),
        placeholders,
      );
    }
    const template = yield* report.collect(check());
    return template && report.errors.length === 0 ? template : report.errors;
  }

  /** Returns the pipeline errors that do not depend on the inserted values. */
  check(registry: DocumentRegistry): Generator<void, DocumentError[]> {
    return new Budget().run(this.#check(registry), overrun => [
      overrunError(overrun, this.source),
    ]);
  }

  *#check(registry: DocumentRegistry): Work<DocumentError[]> {
    const document = this.#document({ name: this.metadata.name });
    toPipelineStages(document);
    const { report } = yield* readSource(
      this.source.withValue(document),
      registry,
      {},
    );
    const placeholderPaths = this.placeholders
      .filter(({ path }) => stageKeyOf(path) !== 'if')
      .map(({ path }) => formatPath(path));
    const hasVariableTargets = this.placeholders.some(
      ({ path }) => stageKeyOf(path) === 'targets',
    );
    // An external stage inlines these values into the name of its Argo CD, Flux or
    // Kubernetes object. A placeholder in them then causes an error at that name, which is
    // ignored below.
    const hasCopiedPlaceholder = this.placeholders.some(
      ({ path }) =>
        path.includes('vars') ||
        ['name', 'labels', 'targets'].includes(String(stageKeyOf(path))),
    );
    return report.errors.filter(
      ({ path, message }) =>
        !(
          hasCopiedPlaceholder &&
          /\.promotion\.(argocd|flux|kubernetes)\./.test(path) &&
          // eslint-disable-next-line no-restricted-syntax -- A document error has no code.
          message.startsWith("Unknown variable 'parameters'")
        ) &&
        // eslint-disable-next-line no-restricted-syntax -- The error quotes a value that is still a placeholder.
        !message.includes('${{') &&
        !(hasVariableTargets && /\.(target|requiredTargets)$/.test(path)) &&
        !placeholderPaths.some(
          placeholder =>
            placeholder.startsWith(path) || path.startsWith(placeholder),
        ),
    );
  }

  /** Renders the pipeline of an entity, and validates it like any document. */
  *fillIn(
    entity: Record<string, unknown>,
    registry: DocumentRegistry,
    options: ParsePipelineOptions = {},
  ): Generator<void, RenderedTemplate> {
    const rendered = yield* new Budget().run(
      this.#fillIn(entity, registry, options),
      overrun => ({ errors: [overrunError(overrun, this.source)] }),
    );
    if (!rendered.errors) {
      return rendered;
    }
    const { name, version } = this.metadata;
    return {
      errors: rendered.errors.map(error => ({
        ...error,
        message: `${
          error.message
        } Template \`${name}@${version}\`, used by ${describeEntity(entity)}.`,
      })),
    };
  }

  *#fillIn(
    entity: Record<string, unknown>,
    registry: DocumentRegistry,
    options: ParsePipelineOptions,
  ): Work<RenderedTemplate> {
    const document = this.#document(pipelineNamesOf(entity));
    const renderReport = new Report(this.source);
    const rendered = yield* renderReport.collect(
      this.#render(document, entity, renderReport),
    );
    if (!rendered || renderReport.errors.length > 0) {
      return { errors: renderReport.errors };
    }
    const { pipeline, report } = yield* readSource(
      rendered.shaped,
      registry,
      options,
    );
    return pipeline && report.errors.length === 0
      ? { pipeline, source: JSON.stringify(document) }
      : {
          errors: report.errors.map(error => ({
            ...error,
            message: `${error.message}${rendered.note}`,
          })),
        };
  }

  *#render(document: unknown, entity: Record<string, unknown>, report: Report) {
    const parameters = yield* this.#parametersOf(entity, report);
    if (!parameters) {
      return undefined;
    }
    const evaluate = evaluator({ entity, parameters }, {}, limits.templateWork);
    function* render(placeholders: Placeholder[]): Work {
      for (const placeholder of placeholders) {
        const { path } = placeholder;
        yield { path };
        reportErrors(report, path, () =>
          setAt(document, path, renderPlaceholder(placeholder, evaluate)),
        );
      }
    }
    yield* render(
      this.placeholders.filter(({ path }) => stageKeyOf(path) === 'if'),
    );
    if (report.errors.length > 0) {
      return undefined;
    }
    const omitted = omittedStages(document, report);
    // Of an omitted stage, render only `name` and `freight`, which are needed to reconnect
    // its downstream stages. Its other placeholders may fail to evaluate for this
    // component.
    yield* render(
      this.placeholders.filter(({ path }) => {
        const key = stageKeyOf(path);
        return key !== undefined && omitted.has(Number(path[2]))
          ? key === 'name' || key === 'freight'
          : key !== 'if';
      }),
    );
    return yield* applyShape(
      this.source.withValue(document),
      omitted,
      this.placeholders,
      report,
    );
  }

  #document(names: { name: string; title?: string }) {
    chargeNode(this.spec);
    return {
      apiVersion: API_VERSION,
      kind: 'Pipeline',
      metadata: names,
      spec: JSON.parse(this.spec) as unknown,
    };
  }

  *#parametersOf(
    entity: Record<string, unknown>,
    report: Report,
  ): Work<unknown> {
    const declared = ['spec', 'parameters'];
    const prefix = `In the annotation \`${TEMPLATE_PARAMETERS_ANNOTATION}\`:`;
    let values: unknown;
    try {
      values = JSON.parse(
        annotationOf(entity, TEMPLATE_PARAMETERS_ANNOTATION) ?? '{}',
      );
    } catch {
      report.add(
        declared,
        `${prefix} Invalid JSON. Use the form \`{"name": "value"}\`.`,
        'key',
      );
      return undefined;
    }
    let checked = checkSchema(this.values, values);
    if (checked.issues) {
      // A number does not become text, because JSON has lost its spelling.
      yield* coerceToSchema(this.values, values, () => undefined);
      checked = checkSchema(this.values, values);
    }
    if (!checked.issues) {
      return checked.data;
    }
    for (const { path, message } of checked.issues) {
      report.add([...declared, ...path], `${prefix} ${message}`, 'key');
    }
    return undefined;
  }
}
