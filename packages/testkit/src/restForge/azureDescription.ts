import { readFileSync } from 'node:fs';
import { ApiDescription, Declarations } from './Declarations';

/**
 * The API of Azure DevOps as Microsoft's client `azure-devops-node-api` uses it.
 * An operation is one of its methods, such as `GitApi.getPullRequests`. The
 * client discovers the paths at run time, and does not describe errors.
 */
export function azureDescription(): ApiDescription {
  const codeOf = (api: string) =>
    require.resolve(`azure-devops-node-api/${api}`);
  const typesOf = (api: string) => codeOf(api).replace(/\.js$/, '.d.ts');
  const apis = ['GitApi', 'PolicyApi'];
  const types = new Declarations(apis.map(typesOf));
  const code = new Map(
    apis.map(api => [api, readFileSync(codeOf(api), 'utf8')]),
  );
  return ({ operation, query, body, response }) => {
    const [api, method] = operation.split('.');
    const client = types.exported(typesOf(api), `I${api}`);
    const [signature] = types.property(client, method)!.getCallSignatures();
    const parameter = (name?: string) => {
      const symbol = signature.parameters.find(each => each.name === name);
      return symbol && types.checker.getTypeOfSymbol(symbol);
    };
    // Only the implementation shows under which name a parameter is sent.
    const [source] = new RegExp(`\\n {4}${method}\\([^]*?\\n {4}}`).exec(
      code.get(api)!,
    )!;
    const [, values = ''] = /queryValues = {([^}]*)}/.exec(source) ?? [];
    const sent = new Map(
      [...values.matchAll(/([$\w]+)'?: (\w+)/g)].map(([, key, name]) => [
        key,
        name,
      ]),
    );
    const bodyName = /rest\.(?:create|update)\(url, (\w+)/.exec(source)?.[1];
    const result = types.property(signature.getReturnType(), 'value');
    // A list is wrapped in an object.
    const returned = result?.getNumberIndexType()
      ? ((response.body as { value?: unknown }).value ?? null)
      : response.body;
    return [
      ...(query.has('api-version') ? [] : ['query.api-version is missing']),
      ...[...query]
        .filter(([key]) => key !== 'api-version')
        .flatMap(([key, text]) => {
          const [name, ...path] = key.split('.');
          const type = types.property(parameter(sent.get(name)), ...path);
          return types.queryProblems(text, type, key);
        }),
      ...types.problems(body, parameter(bodyName), 'request'),
      ...(response.status <= 201
        ? types.problems(returned, result, 'response')
        : []),
    ];
  };
}
