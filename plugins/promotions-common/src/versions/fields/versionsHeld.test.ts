import {
  aRequest,
  aSnapshot,
  aStage,
  minutesAgo,
  someFreight,
} from '@promotions/testkit/snapshots';
import { Artifact, DesiredState, VersionField } from '../../model';
import { MissingFreightError } from '..';
import { heldOrder, versionsHeld } from './versionsHeld';

const DIGEST = `sha256:${'a'.repeat(64)}`;
const COMMIT = `1a2b3c4${'d'.repeat(33)}`;

const image = (tag: string, name = 'app', digest?: string): Artifact => ({
  kind: 'image',
  name,
  repository: `acme/${name}`,
  tag,
  digest,
});

const stage = aStage('prod', {
  freight: [aRequest(), { ...aRequest(), origin: 'config' }],
});
const snapshot = aSnapshot([stage], {
  freight: [
    someFreight('one', {
      artifacts: [image('1.2.0', 'app', DIGEST), image('7.0', 'db')],
    }),
    someFreight('two', {
      artifacts: [image('1.2.0', 'app', DIGEST), image('7.1', 'db')],
    }),
    someFreight('config', {
      origin: 'config',
      artifacts: [
        {
          kind: 'commit',
          name: 'config',
          repository: 'config',
          commit: COMMIT,
        },
      ],
    }),
  ],
});

const field = (value?: string, origin?: string): VersionField => ({
  path: 'values.yaml',
  key: [String(value)],
  value,
  origin,
});
const held = (fields: VersionField[], written: string[] = []) =>
  versionsHeld(snapshot, stage, { fields, written });

describe('two images with one tag, beside a newer version that has half of the next release', () => {
  const half = someFreight('half', {
    artifacts: [image('1.1.0', 'api'), image('1.0.0', 'ui')],
    createdAt: minutesAgo(1),
  });
  const whole = someFreight('whole', {
    artifacts: [image('1.0.0', 'api'), image('1.0.0', 'ui')],
    createdAt: minutesAgo(9),
  });
  const read = (
    freight: Array<typeof half>,
    keyOf: (name: string) => string[],
  ) => {
    const fields = ['api', 'ui'].map(name => ({
      ...field('1.0.0', 'app'),
      key: keyOf(name),
    }));
    return versionsHeld(aSnapshot([stage], { freight }), stage, {
      fields,
      written: [],
    });
  };
  const entry = (name: string) => ['images', `name=acme/${name}`];

  it.each([entry, (name: string) => [name, 'tag']])(
    'are the version that has both',
    keyOf => {
      expect(read([half, whole], keyOf)).toEqual({ freight: ['whole'] });
    },
  );

  it('are no version if only the half is known', () => {
    expect(read([half], entry)).toEqual({ freight: [], value: '1.0.0' });
  });
});

describe('the versions that fields hold', () => {
  it.each([
    '1.2.0',
    'v1.2.0',
    'registry.example.com:5000/acme/app:1.2.0',
    `1.2.0@${DIGEST}`,
    DIGEST,
    'https://example.com/app.git?ref=v1.2.0',
  ])('are named by %s', value => {
    expect(held([field(value, 'app'), field('7.1', 'app')])).toEqual({
      freight: ['two'],
    });
  });

  it('are not named by an annotation beside the field that deploys them', () => {
    const annotation = {
      ...field('1.1.0', 'app'),
      key: ['metadata', 'annotations', 'version'],
    };
    expect(held([field('7.1', 'app'), annotation])).toEqual({
      freight: ['two'],
    });
    expect(held([annotation])).toEqual({ freight: [], value: '1.1.0' });
  });

  it.each(['1.2.0-hotfix', '11.2.0', `1.2.0@sha256:${'b'.repeat(64)}`])(
    'are not named by %s',
    value => {
      expect(held([field(value, 'app')])).toEqual({ freight: [], value });
    },
  );

  it('are found for each origin, beside fields that name nothing', () => {
    const fields = [field('7.0'), field('main-1a2b3c4'), field('a note')];
    expect(held(fields)).toEqual({ freight: ['one', 'config'] });
  });

  it('must be named by every field that a promotion wrote', () => {
    expect(held([field('7.0', 'app'), field(undefined, 'app')])).toEqual({
      freight: [],
      value: '7.0, no value',
    });
  });

  it('are those of the promotion that wrote the values', () => {
    expect(held([field('1.2.0-alpine')], ['one'])).toEqual({
      freight: ['one'],
    });
  });
});

describe('heldOrder', () => {
  it('requires the version in git, if a partial snapshot omits it', () => {
    const partial = {
      ...snapshot,
      gaps: {
        recent: 3,
        newestOmitted: [],
        releases: [],
        unknown: [],
        revisions: [],
      },
    };
    const state = { freight: ['omitted'], fields: [field(COMMIT, 'app')] };
    expect(() =>
      heldOrder(partial, stage, state as DesiredState, snapshot.freight[0]),
    ).toThrow(MissingFreightError);
  });
});
