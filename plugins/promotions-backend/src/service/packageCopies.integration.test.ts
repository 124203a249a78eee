import { loadSeparateCopy } from '@promotions/testkit/backend';
import { tmpdir } from 'node:os';

const loadCopy = () =>
  loadSeparateCopy(() => ({
    ...require('@promotions/backstage-plugin-promotions-common'),
    ...require('@promotions/backstage-plugin-promotions-common/internal'),
    ...require('@promotions/backstage-plugin-promotions-node'),
    ...require('@promotions/backstage-plugin-promotions-node/internal'),
  }));

const [own, other] = [loadCopy(), loadCopy()];

const NAMES = [
  'HostError',
  'ConnectionError',
  'TerminalError',
  'ForgeBusyError',
  'ConfigError',
  'InvalidRequestError',
  'PromotionRefusedError',
  'ExpressionError',
];

const classesOf = (error: unknown) =>
  NAMES.filter(name => error instanceof own[name]);

describe('instanceof with another copy', () => {
  it.each(NAMES)('recognizes %s and its subclasses', name => {
    const expected = name === 'ConnectionError' ? ['HostError', name] : [name];
    class Subclass extends other[name] {}
    expect(other[name]).not.toBe(own[name]);
    expect(classesOf(new other[name]([]))).toEqual(expected);
    expect(classesOf(Reflect.construct(Subclass, [[]]))).toEqual(expected);
  });

  it('does not take an error for a subclass of its class', () => {
    class Subclass extends own.TerminalError {}
    expect(new other.TerminalError('no') instanceof Subclass).toBe(false);
    expect(new own.TerminalError('no') instanceof Subclass).toBe(false);
    expect(new Subclass() instanceof Subclass).toBe(true);
  });
});

it('recognizes a class that a bundler has renamed', () => {
  const { ForgeBusyError } = other;
  const name = Object.getOwnPropertyDescriptor(ForgeBusyError, 'name')!;
  Object.defineProperty(ForgeBusyError, 'name', { value: 'a' });
  expect(classesOf(new ForgeBusyError('', 1))).toEqual(['ForgeBusyError']);
  Object.defineProperty(ForgeBusyError, 'name', name);
});

it.each([
  new (class ConnectionError extends Error {})(),
  { name: 'TerminalError', terminal: true },
  Object.create(null),
  'TerminalError',
  null,
])('does not recognize %p', value => {
  expect(classesOf(value)).toEqual([]);
});

it('shares the temporary directory and the cache budget', () => {
  own.setTemporaryDirectory(__dirname);
  expect(other.temporaryDirectory()).toBe(__dirname);
  own.setTemporaryDirectory(undefined);
  expect(other.temporaryDirectory()).toBe(tmpdir());
  expect(other.cacheBudget).toBe(own.cacheBudget);
});
