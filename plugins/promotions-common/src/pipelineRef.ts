/**
 * Where the document of an entity's pipeline lies; several, comma separated.
 *
 * @public
 */
export const PIPELINE_REF_ANNOTATION = 'promotions/pipeline-ref';

/**
 * The file that `dir:` stands for when it names a folder.
 *
 * @public
 */
export const DEFAULT_PIPELINE_FILE = 'promotions.yaml';

/**
 * The template that an entity uses: `service`, or `service@2` for one version.
 *
 * @public
 */
export const PIPELINE_TEMPLATE_ANNOTATION = 'promotions/pipeline';

/**
 * The values of the template's parameters, as a JSON object.
 *
 * @public
 */
export const TEMPLATE_PARAMETERS_ANNOTATION = 'promotions/parameters';

/**
 * What `document.ref` of a pipeline begins with if it comes from a template, as
 * in `template:service@2`.
 *
 * @public
 */
export const TEMPLATE_REF_PREFIX = 'template:';
