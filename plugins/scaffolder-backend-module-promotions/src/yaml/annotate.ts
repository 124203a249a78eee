import {
  DEFAULT_NAMESPACE,
  Entity,
  stringifyEntityRef,
} from '@backstage/catalog-model';
import { ConflictError, InputError } from '@backstage/errors';
import { isDeepStrictEqual } from 'node:util';
import { Document, isMap, isPair, isScalar, parseAllDocuments } from 'yaml';
import { addMember, addValue } from './addMember';

/**
 * Adds an annotation to one entity in a catalog file, preserving the rest of
 * the text.
 *
 * @throws ConflictError if the entity already has the annotation
 * @throws InputError if it must be added manually
 */
export function annotate(
  text: string,
  entity: Entity,
  annotation: { name: string; value: string },
): string {
  const { name, value } = annotation;
  const documents = read(text);
  const ref = stringifyEntityRef(entity);
  const document = documents.find(each => refOf(each) === ref);
  if (!document) {
    throw new InputError(`The file does not declare ${ref}.`);
  }
  const present = document.getIn(['metadata', 'annotations', name]);
  if (present !== undefined) {
    throw new ConflictError(
      `${ref} already has the annotation ${name}: ${present}`,
    );
  }
  const added = withAnnotation(text, document, { [name]: value });
  const expected = documents.map(each => {
    const declared = each.toJS();
    if (each === document) {
      const { metadata } = declared;
      metadata.annotations = { ...metadata.annotations, [name]: value };
    }
    return declared;
  });
  const isAsExpected =
    added &&
    isDeepStrictEqual(
      read(added).map(each => each.toJS()),
      expected,
    );
  if (!isAsExpected) {
    throw new InputError(
      `The file's formatting cannot be edited automatically. Add the annotation to ${ref} manually: ${name}: ${value}`,
    );
  }
  return added;
}

function withAnnotation(
  text: string,
  document: Document,
  annotation: Record<string, string>,
): string | undefined {
  const metadata = document.get('metadata');
  if (!isMap(metadata)) {
    return undefined;
  }
  const memberOf = (key: string) =>
    metadata.items.find(
      item => isPair(item) && isScalar(item.key) && item.key.value === key,
    );
  const annotations = memberOf('annotations');
  if (!annotations) {
    return addMember(text, metadata, memberOf('name'), {
      annotations: annotation,
    });
  }
  const { value } = annotations;
  if (isMap(value)) {
    return addMember(text, value, value.items.at(-1), annotation);
  }
  return isScalar(value) && value.value === null
    ? addValue(text, annotations, annotation)
    : undefined;
}

/** @throws InputError if the text is not valid YAML */
function read(text: string): Document[] {
  const documents = [...parseAllDocuments(text)];
  const error = documents.flatMap(({ errors }) => errors)[0];
  if (error) {
    throw new InputError(`The file is not valid YAML: ${error.message}`);
  }
  return documents as Document[];
}

function refOf(document: Document): string | undefined {
  const kind = document.get('kind');
  const name = document.getIn(['metadata', 'name']);
  const namespace =
    document.getIn(['metadata', 'namespace']) ?? DEFAULT_NAMESPACE;
  return kind && name
    ? stringifyEntityRef({
        kind: String(kind),
        namespace: String(namespace),
        name: String(name),
      })
    : undefined;
}
