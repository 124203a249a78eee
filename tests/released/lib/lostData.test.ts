import { findLostData } from './lostData';

const title = 'Billing';

it.each([
  ['is the same', { title }, { title }, []],
  ['has more fields', { title }, { title, owner: 'ada' }, []],
  ['lacks a field', { title }, {}, ['title: "Billing" became nothing']],
  ['drops a null', { title: null }, {}, ['title: null became nothing']],
  [
    'has a different value',
    { a: { b: 1 } },
    { a: { b: 2 } },
    ['a.b: 1 became 2'],
  ],
  [
    'has more items, in another order',
    { items: [{ id: 'A' }, { id: 'B' }] },
    { items: [{ id: 'C' }, { id: 'B' }, { id: 'A' }] },
    [],
  ],
  [
    'lacks an item',
    { items: [{ id: 'A' }, { id: 'B' }] },
    { items: [{ id: 'B' }] },
    ['items[A]: {"id":"A"} became nothing'],
  ],
  [
    'has other values',
    { stages: ['dev'] },
    { stages: ['prod'] },
    ['stages[0]: "dev" became "prod"'],
  ],
  [
    'rewords a computed message',
    { asks: [{ requirements: [{ id: 'a', message: 'Old.' }] }] },
    { asks: [{ requirements: [{ id: 'a', message: 'New.' }] }] },
    [],
  ],
  [
    'rewords a stored message',
    { message: 'Old.' },
    { message: 'New.' },
    ['message: "Old." became "New."'],
  ],
  [
    'has more values',
    { stages: ['dev'] },
    { stages: ['dev', 'prod'] },
    ['stages: 1 items became 2'],
  ],
])('a response that %s', (_what, then, now, expected) => {
  expect(findLostData(then, now)).toEqual(expected);
});
