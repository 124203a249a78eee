/** Text that Argo CD, gRPC and kubectl put before the reason. */
const WRAPPERS = new RegExp(
  [
    /one or more objects failed to apply( \(dry run\))?, reason: /,
    /one or more synchronization tasks completed unsuccessfully, reason: /,
    /error when (patching|creating|replacing) "\/[^"]*": /,
    /failed to generate manifest for source 1 of 1: /,
    /rpc error: code = Unknown desc = /,
  ]
    .map(({ source }) => source)
    .join('|'),
  'g',
);

/** Kubernetes quotes a rejected object in Go syntax, or as JSON. */
const DUMP = /(Invalid value: )[\w.&*[\]]*\{.*?\}\]?(?=: [a-z])/g;

/** Reduces a controller's error to its reason. */
export function condenseError(message: string): string {
  return message.replace(WRAPPERS, '').replace(DUMP, '$1{…}');
}
