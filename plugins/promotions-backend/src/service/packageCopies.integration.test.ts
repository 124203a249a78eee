import { InputError } from '@backstage/errors';
import { loadSeparateCopy } from '@promotions/testkit/backend';
import { tmpdir } from 'node:os';

const loadCopy = () =>
  loadSeparateCopy(() => ({
    ...require('@promotions/backstage-plugin-promotions-common'),
    ...require('@promotions/backstage-plugin-promotions-common/engine'),
    ...require('@promotions/backstage-plugin-promotions-node'),
    ...require('@promotions/backstage-plugin-promotions-node/engine'),
  }));

const [own, other] = [loadCopy(), loadCopy()];

/** The classes as 1.2.0 has them, without a marker. */
class HostError extends Error {
  constructor(
    message: string,
    readonly hostFailure?: string,
  ) {
    super(message);
  }
}
const released = {
  HostError,
  ConnectionError: class ConnectionError extends HostError {},
  TerminalError: class TerminalError extends Error {
    terminal = true;
  },
  ForgeBusyError: class ForgeBusyError extends Error {
    retryAfterMs = 1;
  },
  ConfigError: class ConfigError extends InputError {
    problems = [];
  },
  InvalidRequestError: class InvalidRequestError extends InputError {
    errors = [];
  },
  PromotionRefusedError: class PromotionRefusedError extends Error {
    decision = {};
  },
  ExpressionError: class ExpressionError extends Error {
    name = 'ExpressionError';
  },
};
const NAMES = Object.keys(released);

const classesOf = (error: unknown) =>
  NAMES.filter(name => error instanceof own[name]);

describe.each([
  ['another copy', other],
  ['a copy of 1.2', released],
])('instanceof with %s', (_, copy) => {
  it.each(NAMES)('recognizes %s and its subclasses', name => {
    const expected = name === 'ConnectionError' ? ['HostError', name] : [name];
    class Subclass extends copy[name] {}
    expect(copy[name]).not.toBe(own[name]);
    expect(classesOf(new copy[name]([]))).toEqual(expected);
    expect(classesOf(Reflect.construct(Subclass, [[]]))).toEqual(expected);
  });

  it('does not take an error for a subclass of its class', () => {
    class Subclass extends own.TerminalError {}
    expect(new copy.TerminalError('no') instanceof Subclass).toBe(false);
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
