import { DesiredState, VersionField } from '../../model';

/** A key such as `newTag` or `APP_VERSION`, or an image of a kustomization. */
const REFERENCE_KEY =
  /(^images name=.*|tag|version|image|digest|revision|commit|(\b|_|git|commit|image)sha)( value)?\W*$/i;
/** A tag, digest or image. Excludes URLs, which can contain credentials. */
const REFERENCE = /^(?!.*:\/\/)[\w.+:/@-]*$/;
/** A number such as 1.2 or 1.2.3, alone or as the tag or `ref` of an address. */
const VERSION_NUMBER =
  /^([\w.:/-]+(:|\?ref=))?v?\d+(\.\d+){1,2}([-+][\w.+-]+)?(@sha256:\w+)?$/;

/**
 * Whether every reader of the pipeline may see the field's value. A document can
 * name any key of any file, so the key or the value must show that it is a version.
 */
export function isPublicValue(field: VersionField): boolean {
  const { key = [], linePrefix = key.join(' '), value = '' } = field;
  return (
    VERSION_NUMBER.test(value) ||
    (REFERENCE_KEY.test(linePrefix) && REFERENCE.test(value))
  );
}

/** Removes the text of files from a desired state, except for versions. */
export function withoutFileContents(state: DesiredState): DesiredState {
  const fields = state.fields.map(field => {
    const { linePrefix, value, image, ...place } = field;
    return isPublicValue(field) ? { ...place, value } : place;
  });
  return { ...state, fields };
}
