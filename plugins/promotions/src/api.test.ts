import { waitFor } from '@testing-library/react';
import { mockApis } from '@backstage/test-utils';
import { promotionsApiFactory } from './api';

const sheet = (name: string) =>
  `@layer components { .${name}_bui-${name}__1 {} }`;

function addStyle(css: string) {
  const style = document.createElement('style');
  document.head.append(Object.assign(style, { textContent: css }));
}

const listStyles = () =>
  Array.from(document.head.querySelectorAll('style'), it => it.textContent);

it("keeps the order of the app's stylesheets when the plugin repeats one", async () => {
  document.head.replaceChildren();
  const own = [sheet('Link'), sheet('Header'), 'a {}', 'a {}'];
  [...own, sheet('Link')].forEach(addStyle);

  promotionsApiFactory.factory({
    discoveryApi: mockApis.discovery(),
    fetchApi: { fetch },
  });
  expect(listStyles()).toEqual(own);

  [sheet('Header'), sheet('Card')].forEach(addStyle);
  await waitFor(() => expect(listStyles()).toEqual([...own, sheet('Card')]));
});
