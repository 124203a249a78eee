import { readPage } from './lib/pages';
import { permissionKeys } from './lib/rbac';

describe('the RBAC page', () => {
  const { text, blocks } = readPage('docs/integrations/rbac.md');

  it('lists every permission with its resource type and action', () => {
    const rows = text
      .match(/^\|.*\|$/gm)!
      .slice(2)
      .map(row => row.match(/[\w.-]+/g)!);

    expect(
      rows
        .flatMap(([type, action, ...names]) =>
          names.map(name => `${type} ${action} ${name}`),
        )
        .sort(),
    ).toEqual([...permissionKeys].sort());
  });

  it('grants permissions by name, with their actions', () => {
    const csv = blocks.find(({ language }) => language === 'csv')!.text;
    const granted = [...csv.matchAll(/^p, \S+, (promotions\S+), (\w+),/gm)].map(
      ([, name, action]) => `${action} ${name}`,
    );

    expect(granted).not.toEqual([]);
    expect(permissionKeys.map(key => key.replace(/^\S+ /, ''))).toEqual(
      expect.arrayContaining(granted),
    );
  });
});
