import { ConfigReader } from '@backstage/config';
import fs from 'node:fs';
import path from 'node:path';
import ts from 'typescript';
import { readConfig } from './readConfig';
import { NOTIFICATION_KINDS } from '../../integrations/notifications/kinds';
import { createRegistry } from '../../engine/registry';
import { readTemplates } from '../../catalog/templates/config';
import { readPolicySettings } from '../../permissions/policy/settings';
import { HISTORY, LIMITS, OUTBOX } from './limits';
import { EVENTS } from './senders';
import { findMisspelledKeys, suspiciousKeyWarnings } from './suspiciousKeys';

const declared = fs.readFileSync(
  path.join(__dirname, '../../../config.d.ts'),
  'utf8',
);
const page = (name: string) =>
  fs.readFileSync(path.join(__dirname, '../../../../../docs', name), 'utf8');
const notificationsPage = page('integrations/notifications.md');

/** Returns the paths of all leaf keys in `config.d.ts`. */
function declaredKeys(): string[] {
  const source = ts.createSourceFile(
    'config.d.ts',
    declared,
    ts.ScriptTarget.Latest,
    true,
  );
  const keys: string[] = [];
  const visit = (members: ts.NodeArray<ts.TypeElement>, prefix: string) => {
    for (const member of members) {
      if (ts.isPropertySignature(member) && member.type) {
        const key = `${prefix}${member.name.getText()}`;
        const nested =
          ts.isTypeLiteralNode(member.type) &&
          member.type.members.every(ts.isPropertySignature);
        if (nested) {
          visit((member.type as ts.TypeLiteralNode).members, `${key}.`);
        } else {
          keys.push(key);
        }
      }
    }
  };
  for (const statement of source.statements) {
    if (ts.isInterfaceDeclaration(statement)) {
      visit(statement.members, '');
    }
  }
  return keys;
}

/** Returns a configuration with only this key set. */
function withValue(key: string, value: unknown) {
  return new ConfigReader(
    key
      .split('.')
      .reduceRight<any>((inner, part) => ({ [part]: inner }), value),
  );
}

const allKeys = declaredKeys();
const keys = allKeys.filter(key => key.startsWith('promotions.'));

const RULE_KEYS = ['policies', 'freezes', 'environments'].map(
  key => `promotions.${key}`,
);

describe('declared configuration', () => {
  it.each(allKeys)('is read: %s', key => {
    // A value that is invalid for every key.
    const config = withValue(key, [{ no: 'sense' }]);
    expect(() => {
      readConfig(config);
      readTemplates(config, createRegistry());
      readPolicySettings(config);
    }).toThrow(key);
  });

  it('causes no warnings, including for module keys', () => {
    const all = [...keys, 'promotions.git.cache', 'promotions.spinnaker.url'];
    expect(
      all.flatMap(key => suspiciousKeyWarnings(withValue(key, 1))),
    ).toEqual([]);
  });

  it.each(
    keys.filter(key => key.split('.').length <= 3 && !RULE_KEYS.includes(key)),
  )('is suggested for a misspelling: %s', key => {
    expect(suspiciousKeyWarnings(withValue(`${key}x`, 1))).toEqual([
      `Unknown configuration key \`${key}x\` is ignored. Did you mean \`${key
        .split('.')
        .pop()}\`?`,
    ]);
  });

  it.each([
    ...RULE_KEYS.map(key => [`${key}x`, key]),
    ['promotions.policy', 'promotions.policies'],
    ['promotions._policies', 'promotions.policies'],
    ['promotions.Environment', 'promotions.environments'],
    ['promotions.limits.freezes', 'promotions.freezes'],
    ...['promotions', 'permission'].map(parent => [
      `${parent}.reservedEnvironments`,
      'permission.promotions.reservedEnvironments',
    ]),
  ])('is an error for a misspelling that loses rules: %s', (key, meant) => {
    expect(findMisspelledKeys(withValue(key, 1))).toEqual([
      expect.stringContaining(`Change it to \`${meant}\``),
    ]);
    expect(suspiciousKeyWarnings(withValue(key, 1))).toEqual([]);
  });

  it("is not confused with another plugin's top-level key", () => {
    expect(
      findMisspelledKeys(withValue('policies', [{ name: 'retention' }])),
    ).toEqual([]);
    expect(
      findMisspelledKeys(
        withValue('policies', [{ name: 'release', gates: [] }]),
      ),
    ).toEqual([expect.stringContaining('`promotions.policies`')]);
  });

  it('is checked for ambiguous time zones', () => {
    const freezes = [{ windows: [{ from: '2026-12-24', timeZone: 'BST' }] }];
    expect(
      suspiciousKeyWarnings(withValue('promotions.freezes', freezes)),
    ).toEqual([expect.stringMatching(/^promotions.freezes: .*Europe\/London/)]);
  });

  it('includes every limit that is read', () => {
    const read = [
      ...Object.keys(LIMITS).map(key => `promotions.limits.${key}`),
      ...Object.keys(OUTBOX).map(key => `promotions.outbox.${key}`),
      ...Object.keys(HISTORY).map(key => `promotions.history.${key}`),
      ...Object.keys(EVENTS).map(key => `promotions.events.${key}`),
    ];
    expect(keys).toEqual(expect.arrayContaining(read));
  });

  it('lists every notification kind, as does the notifications page', () => {
    const [, kinds] = /kinds\?: Array<([^>]+)>/.exec(declared) ?? [];
    expect([...kinds.matchAll(/'([\w-]+)'/g)].map(([, kind]) => kind)).toEqual(
      NOTIFICATION_KINDS,
    );
    for (const kind of NOTIFICATION_KINDS) {
      expect(notificationsPage).toMatch(new RegExp(`^\\| \`${kind}\` `, 'm'));
    }
  });
});
