import { knownText } from '../expressions/artifacts';
import { member, Scope } from '../expressions/translate';
import { Untranslatable } from '../expressions/Untranslatable';
import { literal, object, path, Value } from '../expressions/Value';
import { hostNeed } from '../knownHost';
import { Config } from './Config';
import { namedValues, single, skipTlsVerification } from './settings';
import { Setting, StepTranslator } from './types';

/** Kargo's default for `pollInterval`. */
const POLL_INTERVAL = '30s';
const IS_2XX = 'response.status >= 200 && response.status < 300';

const response: Value = {
  ...object('response', {
    status: { ...path('response', 'status'), type: 'number' },
    body: path('response', 'body'),
  }),
  method(name, [header]) {
    if (name !== 'header' || !header) {
      throw new Untranslatable(`\`response.${name}()\` has no equivalent.`);
    }
    const key = knownText(header, 'The name of the header').toLowerCase();
    return member(path('response', 'headers'), literal(key));
  },
};

const RESPONSE: Scope = {
  variable: name => (name === 'response' ? response : undefined),
};

/** A serialized value becomes `json`, because CEL cannot serialize. */
function content(field: Config): Record<string, Setting> {
  let key = 'body';
  const value = field.template(result => {
    const json = result.serialized ?? (result.entries && result);
    key = json ? 'json' : 'body';
    return json ?? result;
  });
  return { [key]: value };
}

/**
 * Translates one output. The name `status` is reserved, because the step always outputs
 * the HTTP status under it.
 */
function output(item: Config): Value | undefined {
  const value = item.get('fromExpression').expression(RESPONSE);
  if (item.get('name').constant() !== 'status') {
    return value;
  }
  if (value?.known !== 'response.status') {
    item.reject('The output `status` is the HTTP status. Rename this one.');
  }
  return undefined;
}

export const http: StepTranslator = (config, context) => {
  const url = config.get('url').required();
  context.need(hostNeed(config.get('url').node, url));
  skipTlsVerification(config);
  config
    .get('errorExpression')
    .omit('The message shows the values that `failureExpression` reads.');
  config
    .get('proxy')
    .omit("A step has no proxy of its own. It uses the backend's, if any.");
  if (config.get('bodyFromFile').exists) {
    config
      .get('bodyFromFile')
      .reject('The body cannot come from a file. Write it in `body`.');
  }
  const contentType = config.get('responseContentType');
  if (contentType.constant()?.includes('yaml')) {
    contentType.reject('Only JSON responses are parsed.');
  } else if (contentType.constant() === 'text/plain') {
    contentType.node.changed('A body that is valid JSON is parsed anyway.');
  }
  const success = config.get('successExpression').expression(RESPONSE);
  const failure = config.get('failureExpression').expression(RESPONSE);
  if (failure && !success) {
    config.node
      .get('failureExpression')
      .changed(
        'The step polls until the status is 2xx, and then succeeds. Without `successExpression`, it never succeeds in Kargo.',
      );
  }
  const polls = success ?? failure;
  if (polls) {
    config.node.changedOnce(
      '`http` steps poll for at most an hour, unless they set `retry.timeout`. Kargo has no limit.',
    );
  }
  const interval = config.get('pollInterval').text() ?? POLL_INTERVAL;
  const value = (item: Config) => item.get('value').text() ?? '';
  const method = config.get('method').text();
  return single('http', {
    method: method?.isLiteral ? String(method.known).toUpperCase() : method,
    url,
    query: namedValues(config.get('queryParams'), value),
    headers: namedValues(config.get('headers'), value),
    ...content(config.get('body')),
    successExpression: success ?? (failure && IS_2XX),
    // Kargo polls until the success expression is true. Our step polls only if it has
    // both expressions, so add a failure expression that is never true.
    failureExpression: failure ?? (success && 'false'),
    every: polls && interval,
    timeout: config.get('timeout').text(),
    outputs: namedValues(config.get('outputs'), output),
  });
};
