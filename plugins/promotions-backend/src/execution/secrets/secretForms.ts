/** Minimum length of a text to mask. Shorter ones match unrelated text. */
const MIN_LENGTH = 8;

/**
 * Returns the forms in which a secret may appear in responses and logs:
 * verbatim, lowercase, line by line, JSON-escaped (also twice, or as ASCII),
 * URL-encoded, form-encoded, and base64, also inside a longer value such as
 * `user:password`.
 */
export function formsOf(secret: string): string[] {
  const lines = secret.split(/\r?\n/).map(line => line.trim());
  return [secret, ...lines]
    .flatMap(text => [text, text.toLowerCase(), asLatin1(text)])
    .filter(text => text.length >= MIN_LENGTH)
    .flatMap(text => [
      text,
      ...jsonForms(text),
      ...urlForms(text),
      ...base64Forms(text),
    ]);
}

/** Decodes UTF-8 as Latin-1, as happens to non-ASCII text in HTTP headers. */
function asLatin1(text: string): string {
  return Buffer.from(text, 'utf8').toString('latin1');
}

function jsonForms(text: string): string[] {
  const once = jsonEscaped(text);
  const ascii = once.replace(
    /[^\0-\x7f]/g,
    unit => `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`,
  );
  const slashes = once.replaceAll('/', '\\/');
  return [once, ascii, slashes].flatMap(form => [form, jsonEscaped(form)]);
}

function jsonEscaped(text: string): string {
  return JSON.stringify(text).slice(1, -1);
}

function urlForms(text: string): string[] {
  const form = new URLSearchParams([['', text]]).toString().slice(1);
  const forms = [encodeURIComponent(text), encodeURI(text), form];
  return forms.flatMap(encoded => [
    encoded,
    encoded.replace(/%[0-9A-F]{2}/g, escaped => escaped.toLowerCase()),
  ]);
}

function base64Forms(text: string): string[] {
  const bytes = Buffer.from(text, 'utf8');
  const whole = bytes.toString('base64');
  const embedded = [0, 1, 2].map(offset => {
    const shifted = Buffer.concat([Buffer.alloc(offset), bytes]);
    // Each character encodes six bits. Keep those that do not depend on the
    // surrounding bytes.
    return shifted
      .toString('base64')
      .slice(Math.ceil((offset * 8) / 6), Math.floor((shifted.length * 8) / 6));
  });
  return [whole, whole.replace(/=+$/, ''), ...embedded].flatMap(form => [
    form,
    form.replaceAll('+', '-').replaceAll('/', '_'),
  ]);
}
