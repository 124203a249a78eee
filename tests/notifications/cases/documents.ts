import { Case, Expected, OWNERS } from '../lib/Case';
import { Shop } from '../lib/Shop';

const broken = (says: string): Expected => ({
  kind: 'document-broken',
  to: OWNERS,
  title: 'The pipeline document is invalid or missing.',
  link: 'pipeline',
  says,
});

const misspell = (key: string) => (shop: Shop) =>
  shop.editDocument(text => text.replace('targets:', `${key}:`));

const takeHostDown = (shop: Shop) =>
  shop.editDocument(() => new Error('502 Bad Gateway'));

export const DOCUMENTS: Case[] = [
  {
    name: 'the document becomes invalid',
    when: misspell('targest'),
    sends: [broken('targest')],
  },
  {
    name: 'the document stays invalid',
    given: misspell('targest'),
    when: misspell('tragets'),
    sends: [],
  },
  {
    name: 'the document breaks again after a fix',
    given: async shop => {
      await misspell('targest')(shop);
      await shop.editDocument(text => text);
    },
    when: misspell('tragets'),
    sends: [broken('tragets')],
  },
  {
    name: 'the document is valid again',
    given: misspell('targest'),
    when: shop => shop.editDocument(text => text),
    sends: [{ ...broken('valid again'), isResolved: true }],
  },
  {
    name: 'the document is deleted',
    when: shop => shop.editDocument(() => undefined),
    sends: [broken('The last valid document stays in use')],
  },
  {
    name: "the document's host is down",
    when: takeHostDown,
    sends: [],
  },
  {
    name: 'the document is invalid after an outage',
    given: takeHostDown,
    when: misspell('targest'),
    sends: [broken('targest')],
  },
];
