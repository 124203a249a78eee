import { renderInTestApp } from '@backstage/frontend-test-utils';
import { fireEvent, screen } from '@testing-library/react';
import { TourPage } from './TourPage';

const render = () =>
  renderInTestApp(<TourPage />, {
    config: {
      app: { baseUrl: 'http://localhost:3000' },
      backend: { baseUrl: 'http://localhost:7007' },
      demo: { simulatedHistory: true, clusterUrl: 'http://localhost:7109' },
    },
  });

describe('the tour', () => {
  afterEach(() => localStorage.clear());

  it('links to the app and the cluster, and remembers the steps that are done', async () => {
    const { unmount } = render();
    fireEvent.click(await screen.findByLabelText(/Promote to production/));
    unmount();

    render();
    expect(await screen.findByLabelText(/Promote to production/)).toBeChecked();
    expect(screen.getByText(/^1 of \d+ done$/)).toBeVisible();
    const links = screen
      .getByText(/Handle an outside change/)
      .closest('li')!
      .querySelectorAll('a');
    expect([...links].map(link => link.getAttribute('href'))).toEqual([
      'http://localhost:7109/#podinfo',
      '/catalog/default/component/podinfo/promotions',
    ]);
  });

  it('ticks a step when its link is followed', async () => {
    const { unmount } = render();
    fireEvent.click(
      await screen.findByRole('link', { name: 'Open the metrics' }),
    );
    unmount();

    render();
    expect(await screen.findByLabelText(/Review delivery/)).toBeChecked();
  });
});
