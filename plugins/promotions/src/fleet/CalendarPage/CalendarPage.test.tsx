import { screen, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import {
  Calendar,
  CalendarQuery,
  CalendarRule,
  Deployment,
} from '@promotions/backstage-plugin-promotions-common';
import { daysOfMonth } from '@promotions/backstage-plugin-promotions-common/internal';
import { FakePromotionsApi } from '../../__testUtils__/FakePromotionsApi';
import { renderPage } from '../../__testUtils__/render';

const iso = (at: number | string) => new Date(at).toISOString();

const rule = (
  kind: CalendarRule['kind'],
  name: string,
  from: string,
  to: string,
): CalendarRule => ({
  kind,
  name,
  policies: [],
  timeZones: [],
  spans: [{ from: iso(from), to: iso(to) }],
  reach: { pipelines: 40, stages: 41, environments: ['prod'], items: [] },
});

const request = {
  promotionId: 'P1',
  pipelineId: 'p',
  entityRef: 'component:default/shop',
  stage: 'prod',
  version: '2.0.0',
  at: iso('2026-10-26T08:00Z'),
};

function open(query: string, deployed: Deployment[] = []) {
  const getCalendar = jest.fn(
    async ({
      month = '',
      timeZone = '',
    }: CalendarQuery = {}): Promise<Calendar> => ({
      timeZone,
      days: daysOfMonth(month, timeZone).map(({ date, from, to }) => {
        const plannedItems = request.at.startsWith(date) ? [request] : [];
        return {
          date,
          from: iso(from),
          to: iso(to),
          deployments: deployed.filter(item => item.at.startsWith(date)).length,
          failures: 0,
          planned: plannedItems.length,
          plannedItems,
        };
      }),
      rules: [
        rule('freeze', 'clocks', '2026-10-25T00:30Z', '2026-10-25T01:30Z'),
        rule('open', 'office', '2026-10-26T08:00Z', '2026-10-26T23:00Z'),
      ],
      moreRules: 0,
    }),
  );
  renderPage(
    `/promotions/calendar?timeZone=Europe/Berlin&${query}`,
    new FakePromotionsApi(),
    {},
    { getCalendar, listDeployments: async () => ({ items: deployed }) },
  );
  return getCalendar;
}

const details = () => screen.findByLabelText('Freezes and windows');

describe('CalendarPage', () => {
  it('shows a day in the selected time zone, including a repeated DST hour', async () => {
    const getCalendar = open('day=2026-10-25&tag=java');
    expect(await details()).toHaveTextContent(
      /Frozen: clocks2:30 AM GMT\+2 to 2:30 AM GMT\+141 stages of 40 pipelines in prodClosed: officeAll day/,
    );
    expect(getCalendar).toHaveBeenCalledWith({
      month: '2026-10',
      timeZone: 'Europe/Berlin',
      tag: ['java'],
    });

    await userEvent.click(screen.getByText('1 planned'));
    expect(await details()).toHaveTextContent(/^Open: officeFrom 9:00 AM/);
    expect(screen.getByText('shop 2.0.0 to prod')).toHaveAttribute(
      'href',
      '/promotions/runs/P1',
    );
    // The window closes at midnight, so it does not extend into the next day.
    await userEvent.keyboard('{ArrowRight}');
    expect(await details()).toHaveTextContent(/^Closed: officeAll day/);
  });

  it('links an archived or external release to its version', async () => {
    const release: Deployment = {
      ...request,
      at: iso('2026-10-02T08:00Z'),
      environment: 'prod',
      final: true,
      freight: 'f1',
      kind: 'change',
      archived: false,
    };
    open('day=2026-10-02', [
      release,
      { ...release, promotionId: 'P0', archived: true },
      { ...release, promotionId: 'external-1', external: true },
    ]);
    const links = await screen.findAllByText('shop 2.0.0 to prod');
    expect(links.map(link => link.getAttribute('href'))).toEqual([
      '/promotions/runs/P1',
      '/catalog/default/component/shop/promotions?pipeline=p&freight=f1',
      '/catalog/default/component/shop/promotions?pipeline=p&freight=f1',
    ]);
  });

  it('supports keyboard navigation across months', async () => {
    const getCalendar = open('day=2026-10-01');
    await details();
    await userEvent.click(within(screen.getByRole('grid')).getByText('31'));
    for (const [key, date] of [
      ['PageDown', 'Monday, November 30'],
      ['End', 'Sunday, December 6'],
      ['ArrowUp', 'Sunday, November 29'],
      ['Home', 'Monday, November 23'],
    ]) {
      await userEvent.keyboard(`{${key}}`);
      expect(
        screen.getByText(`${date}, 2026`, { selector: 'button:focus *' }),
      ).toBeInTheDocument();
    }
    expect(getCalendar.mock.lastCall?.[0]?.month).toBe('2026-11');
  });
});
