import { screen, within } from '@testing-library/react';
import {
  createExtensionInput,
  createFrontendPlugin,
  PageBlueprint,
} from '@backstage/frontend-plugin-api';
import { renderTestApp } from '@backstage/frontend-test-utils';
import { entityRouteRef } from '@backstage/plugin-catalog-react';
import { catalogApiMock } from '@backstage/plugin-catalog-react/testUtils';
import { homePageWidgetDataRef } from '@backstage/plugin-home-react/alpha';
import plugin, { promotionsApiRef, promotionsFleetApiRef } from '.';
import homeModule from './home';
import { makeInboxItem } from './__testUtils__/build';
import {
  FakeMatrix,
  makeMatrixStage,
  makeRow,
  rowWith,
} from './__testUtils__/fake/FakeMatrix';
import { FakePromotionsApi } from './__testUtils__/FakePromotionsApi';
import { renderLegacyApp } from './__testUtils__/legacyApp';

/** Has the ID and the input of the home plugin's page. */
const homePage = PageBlueprint.makeWithOverrides({
  inputs: { widgets: createExtensionInput([homePageWidgetDataRef]) },
  factory: (original, { inputs }) =>
    original({
      path: '/home',
      loader: async () =>
        inputs.widgets[0].get(homePageWidgetDataRef).component,
    }),
});

function renderNewApp(path: string, api: FakePromotionsApi, fleet: FakeMatrix) {
  renderTestApp({
    features: [
      plugin,
      homeModule,
      createFrontendPlugin({ pluginId: 'home', extensions: [homePage] }),
    ],
    apis: [
      [promotionsApiRef, api],
      [promotionsFleetApiRef, fleet],
      catalogApiMock(),
    ],
    mountedRoutes: { '/catalog/:namespace/:kind/:name': entityRouteRef },
    initialRouteEntries: [path],
  });
}

const group = async (name: string) =>
  within(await screen.findByRole('region', { name }));

describe.each([
  ['new', renderNewApp],
  ['legacy', renderLegacyApp],
])('home page widget in the %s frontend system', (_, render) => {
  it("lists the user's approvals and troubled components", async () => {
    const api = new FakePromotionsApi();
    api.inbox = [makeInboxItem()];
    const fleet = new FakeMatrix([
      rowWith('cart', makeMatrixStage('live', { state: 'unhealthy' })),
      makeRow('docs'),
      makeRow('feed', { broken: true }),
      rowWith(
        'mail',
        makeMatrixStage('live', { state: 'promoting', kind: 'stalled' }),
      ),
      rowWith('pay', makeMatrixStage('live', { state: 'drifted' })),
      rowWith('shop', makeMatrixStage('live', { state: 'deployFailed' })),
    ]);
    render('/home', api, fleet);
    const approvals = await group('Needs my approval');
    expect(approvals.getByRole('link', { name: /^Review/ })).toHaveAttribute(
      'href',
      expect.stringMatching(/^\/promotions\/approvals\?/),
    );
    const failures = await group('My components');
    expect(failures.getAllByRole('listitem').map(it => it.textContent)).toEqual(
      [
        /^cart live Unhealthy/,
        /^shop live Deployment failed/,
        /^mail live Stalled/,
        /^pay live Drifted/,
        /^feed +Invalid document/,
      ].map(text => expect.stringMatching(text)),
    );
    expect(
      failures.getByRole('link', { name: 'View cart live' }),
    ).toHaveAttribute(
      'href',
      expect.stringMatching(/cart\/promotions\?.*stage=live$/),
    );
    expect(fleet.queries).toMatchObject([{ mine: true }]);
  });

  it('has empty states', async () => {
    render('/home', new FakePromotionsApi(), new FakeMatrix());
    expect(await screen.findByText('No pending approvals')).toBeVisible();
    expect(await screen.findByText(/^None of your/)).toBeVisible();
  });
});
