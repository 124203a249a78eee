import { screen, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { FakePromotionsApi } from '../../__testUtils__/FakePromotionsApi';
import { renderPage } from '../../__testUtils__/render';

describe('EnvironmentsPage', () => {
  it('creates an environment with its resources', async () => {
    const api = new FakePromotionsApi();
    renderPage('/promotions/environments', api);
    expect(
      await screen.findByRole('heading', { name: 'No environments' }),
    ).toBeVisible();

    await userEvent.click(
      screen.getByRole('button', { name: 'New environment' }),
    );
    const dialog = within(await screen.findByRole('dialog'));
    const fill = (name: RegExp, text: string) =>
      userEvent.type(dialog.getByRole('textbox', { name }), text);
    await fill(/^Name/, 'production');
    await fill(/^Title/, 'Production');
    await fill(/^Owners/, 'group:default/release');
    await fill(/^Repository/, 'https://git.example.com/deploy');
    await fill(/^Files/, 'prod, eu');
    await userEvent.click(dialog.getByRole('button', { name: 'Create' }));

    const card = within(
      await screen.findByRole('article', { name: 'Production' }),
    );
    expect(
      card.getByText('https://git.example.com/deploy: prod, eu'),
    ).toBeVisible();
    expect(card.getByRole('link', { name: /release/ })).toBeVisible();
    expect(api.environments).toMatchObject([
      {
        name: 'production',
        owners: ['group:default/release'],
        owns: {
          repositories: [
            { url: 'https://git.example.com/deploy', paths: ['prod', 'eu'] },
          ],
        },
      },
    ]);
  });
});
