import { pipelineReadPermission } from '@promotions/backstage-plugin-promotions-common';
import {
  Operation,
  operations,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { code, codeList, paragraphs, sentence, table } from './markdown';
import { ReferencePage } from './regions';

/** Generates the routes from the operations that the OpenAPI document lists. */
export function routesPage(): ReferencePage {
  const all = Object.values<Operation>(operations);
  const tags = [...new Set(all.map(({ tag }) => tag))].sort();
  const sections = tags.flatMap(tag => [
    `## ${tag[0].toUpperCase()}${tag.slice(1)}`,
    table(
      ['Route', 'Requires', 'Description'],
      all.filter(operation => operation.tag === tag).map(rowOf),
    ),
  ]);
  return {
    file: 'routes.md',
    title: 'Routes',
    regions: { routes: paragraphs(...sections) },
  };
}

function rowOf(operation: Operation): string[] {
  const { method, path, summary, description, query } = operation;
  const parameters = codeList(Object.keys(query.shape));
  return [
    code(`${method.toUpperCase()} ${path}`),
    requirementOf(operation),
    [summary, description, parameters && `Query: ${parameters}`]
      .filter(Boolean)
      .map(sentence)
      .join(' '),
  ];
}

function requirementOf({ permission, access, tag }: Operation): string {
  if (permission) {
    return code(permission.name);
  }
  return {
    credentials:
      tag === 'service' ? 'a token' : code(pipelineReadPermission.name),
    signature: 'the signature of a sender',
    public: 'no authentication',
  }[access];
}
