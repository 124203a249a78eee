import {
  promotionsPipelineRules,
  promotionsStageRules,
} from '@promotions/backstage-plugin-promotions-backend';
import { promotionsPermissions } from '@promotions/backstage-plugin-promotions-common';
import fs from 'node:fs';
import path from 'node:path';
import { z } from 'zod';
import { ROOT } from '../lib/pages';
import { descriptionOf, fieldsOf, fromZod } from './fields';
import { code, sentence, table } from './markdown';
import { ReferencePage } from './regions';

const SOURCE = 'plugins/promotions-common/src/api/permissions.ts';

/** Captures the doc comment, the constant and the name of a permission. */
const DECLARATION =
  /\/\*\*((?:(?!\*\/)[\s\S])*)\*\/\s*export const (\w+) = createPermission\(\{\s*name: '([^']+)'/g;

/** Generates the tables of permissions and permission rules. */
export function permissionsPage(): ReferencePage {
  const descriptions = readDescriptions();
  const permissions = promotionsPermissions.map(permission => [
    code(permission.name),
    permission.attributes.action ?? '',
    'resourceType' in permission ? code(permission.resourceType) : 'none',
    sentence(descriptions.get(permission.name)),
  ]);
  const rules = [promotionsPipelineRules, promotionsStageRules]
    .flatMap(byName => Object.values(byName))
    .map(({ name, resourceType, description, paramsSchema }) => [
      code(name),
      code(resourceType),
      sentence(description),
      fieldsOf(fromZod(paramsSchema as unknown as z.ZodType))
        .map(({ key, schema }) => `${code(key)}: ${descriptionOf(schema)}`)
        .join(' '),
    ]);
  return {
    file: 'access.md',
    title: 'Permission and grant rules',
    regions: {
      permissions: table(
        ['Permission', 'Action', 'Resource type', 'Description'],
        permissions,
      ),
      rules: table(
        ['Rule', 'Resource type', 'Description', 'Parameters'],
        rules,
      ),
    },
  };
}

/** Reads doc comments, because Backstage permissions have no description. */
function readDescriptions(): Map<string, string> {
  const source = fs.readFileSync(path.join(ROOT, SOURCE), 'utf8');
  const declarations = [...source.matchAll(DECLARATION)];
  const names = new Map(declarations.map(([, , id, name]) => [id, name]));
  return new Map(
    declarations.map(([, comment, , name]) => [
      name,
      comment
        .replace(/^\s*\*|@public/gm, '')
        .replace(/\{@link\s+(\w+)\}/g, (_, id) => code(names.get(id) ?? id)),
    ]),
  );
}
