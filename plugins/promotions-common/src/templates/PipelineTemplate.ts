import { z } from 'zod';
import { DocumentError } from '../api';
import {
  MAX_TEMPLATE_BYTES,
  MAX_TEMPLATE_VERSION,
} from '../api/schemas/templateLimits';
import { checkSchema } from '../document/issues';
import { setAt } from '../document/meaning/asMeant';
import { readSource } from '../document/parse';
import { formatPath } from '../document/path';
import { DocumentRegistry, ParsePipelineOptions } from '../document/registry';
import { Report } from '../document/Report';
import { nameField, parameterNameField } from '../document/schema/fields';
import { API_VERSION } from '../document/schema/pipeline';
import { readYaml } from '../document/yaml/read';
import { SourceDocument } from '../document/yaml/SourceDocument';
import { evaluator } from '../expression/evaluate';
import { limits } from '../expression/limits';
import { Pipeline } from '../model';
import { TEMPLATE_PARAMETERS_ANNOTATION } from '../pipelineRef';
import { Blank, fill, findBlanks, reporting } from './blanks';
import { parameterSchema, valuesSchema } from './parameters';
import { annotationOf, pipelineNamesOf, placeOf } from './entity';

/** The rest of `spec` is checked as a pipeline. */
const templateSchema = z.strictObject({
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

/** What a template comes to for one component. @public */
export type FilledTemplate =
  | { pipeline: Pipeline; source: string; errors?: undefined }
  | { errors: DocumentError[]; pipeline?: undefined; source?: undefined };

/**
 * One version of a template. Its YAML is read once, and values are put into
 * what was read, so that no text of a component is ever read as YAML.
 *
 * @public
 */
export class PipelineTemplate {
  private constructor(
    readonly metadata: { name: string; version: number; description?: string },
    private readonly source: SourceDocument,
    private readonly spec: string,
    private readonly values: z.ZodType,
    private readonly blanks: Blank[],
  ) {}

  /** The template, or why the text is none. */
  static read(text: string): PipelineTemplate | DocumentError[] {
    const about = (message: string) => [
      { path: '', line: 0, column: 0, message },
    ];
    if (new TextEncoder().encode(text).length > MAX_TEMPLATE_BYTES) {
      return about(
        `A template can have at most ${MAX_TEMPLATE_BYTES} bytes. Make it smaller.`,
      );
    }
    const { documents, errors } = readYaml(text, MAX_TEMPLATE_BYTES);
    if (errors.length > 0) {
      return errors;
    }
    if (documents.length > 1) {
      return about('This has several documents. Give each version by itself.');
    }
    const [source] = documents;
    const report = new Report(source);
    const template = report.collect(() => {
      const checked = checkSchema(templateSchema, source.value);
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
            'A default is a plain value. Write the expression where the parameter is used.',
          );
        }
      }
      return new PipelineTemplate(
        checked.data.metadata,
        source,
        JSON.stringify(spec),
        valuesSchema(parameters),
        findBlanks({ spec }, Object.keys(parameters), report),
      );
    });
    return template && report.errors.length === 0 ? template : report.errors;
  }

  /** What is wrong with the pipeline, whatever is filled in. */
  check(registry: DocumentRegistry): DocumentError[] {
    const document = this.#document({ name: this.metadata.name });
    const { report } = readSource(
      this.source.withValue(document),
      registry,
      {},
    );
    const open = this.blanks.map(({ path }) => formatPath(path));
    return report.errors.filter(
      ({ path, message }) =>
        !message.includes('${{') &&
        !open.some(blank => blank.startsWith(path) || path.startsWith(blank)),
    );
  }

  /** The pipeline of an entity, checked like a document of its own. */
  fillIn(
    entity: Record<string, unknown>,
    registry: DocumentRegistry,
    options: ParsePipelineOptions = {},
  ): FilledTemplate {
    const document = this.#document(pipelineNamesOf(entity));
    const filling = new Report(this.source);
    filling.collect(() => {
      const parameters = this.#parametersOf(entity, filling);
      const evaluate = evaluator(
        { entity, parameters },
        {},
        limits.templateWork,
      );
      for (const blank of parameters ? this.blanks : []) {
        reporting(filling, blank.path, () =>
          setAt(document, blank.path, fill(blank, evaluate)),
        );
      }
    });
    const { pipeline, report } =
      filling.errors.length > 0
        ? { pipeline: undefined, report: filling }
        : readSource(this.source.withValue(document), registry, options);
    if (pipeline && report.errors.length === 0) {
      return { pipeline, source: JSON.stringify(document) };
    }
    const { name, version } = this.metadata;
    return {
      errors: report.errors.map(error => ({
        ...error,
        message: `${
          error.message
        } Template \`${name}@${version}\`, used by ${placeOf(entity)}.`,
      })),
    };
  }

  #document(names: { name: string; title?: string }) {
    return {
      apiVersion: API_VERSION,
      kind: 'Pipeline',
      metadata: names,
      spec: JSON.parse(this.spec) as unknown,
    };
  }

  #parametersOf(entity: Record<string, unknown>, report: Report): unknown {
    const declared = ['spec', 'parameters'];
    const place = `In the annotation \`${TEMPLATE_PARAMETERS_ANNOTATION}\`:`;
    let given: unknown;
    try {
      given = JSON.parse(
        annotationOf(entity, TEMPLATE_PARAMETERS_ANNOTATION) ?? '{}',
      );
    } catch {
      report.add(
        declared,
        `${place} This is not JSON. Write it as \`{"name": "value"}\`.`,
        'key',
      );
      return undefined;
    }
    const checked = checkSchema(this.values, given);
    if (!checked.issues) {
      return checked.data;
    }
    for (const { path, message } of checked.issues) {
      report.add([...declared, ...path], `${place} ${message}`, 'key');
    }
    return undefined;
  }
}
