import { screen, waitFor, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { makeDetails, makeLine, makeStep } from '../../__testUtils__/build';
import { FakePromotionsApi } from '../../__testUtils__/FakePromotionsApi';
import { renderPage } from '../../__testUtils__/render';

const scrolled: Element[] = [];

/** The log is longer than one page, and its last line is on the second. */
async function open() {
  const api = new FakePromotionsApi();
  api.promotions.set(
    'one',
    makeDetails({
      id: 'one',
      phase: 'Failed',
      message: "Step 'step-3': Request failed.",
      cause: 'Request failed.',
      steps: [
        makeStep(0, 'repo', 'git-clone', { state: 'Succeeded', attempts: 1 }),
        makeStep(1, 'render', 'helm', { state: 'Succeeded', attempts: 1 }),
        makeStep(2, 'step-3', 'http', {
          state: 'Failed',
          attempts: 1,
          message: 'Request failed.',
        }),
      ],
    }),
  );
  api.logs.set('one', [
    makeLine('0', 0, 'Timeout (1.5 s) after a timeout (1.5 s)'),
    ...Array.from({ length: 1000 }, (_, n) =>
      makeLine(`${1000 + n}`, 1, `timeout (125 s) ${n}`),
    ),
    makeLine('9', 2, 'Request timeout (1.5 s)', { level: 'error' }),
  ]);
  renderPage('/promotions/runs/one', api);
  return screen.findByRole('searchbox', { name: 'Search logs' });
}

beforeEach(() => {
  scrolled.length = 0;
  Element.prototype.scrollIntoView = function scrollIntoView() {
    scrolled.push(this);
  };
});

afterEach(() => {
  Reflect.deleteProperty(Element.prototype, 'scrollIntoView');
  jest.restoreAllMocks();
});

describe('the logs of a promotion', () => {
  it('open and scroll to the failed step', async () => {
    await open();
    expect(screen.getByRole('log')).toHaveAccessibleName('Log of http');
    await waitFor(() =>
      expect(scrolled).toEqual([screen.getByTestId('step-step-3')]),
    );
  });

  it('name the failed step as the list does', async () => {
    await open();
    const link = screen.getByRole('link', { name: 'http' });
    expect(link.closest('li')).toHaveTextContent('http: Request failed.');
    expect(document.body).not.toHaveTextContent('step-3');
  });

  it('are searched across steps and pages, for literal text in any case', async () => {
    await userEvent.click(await open());
    await userEvent.paste('timeout (1.5');
    expect(await screen.findByText('1 of 3 matches')).toBeVisible();
    const marks = (step: string) => [
      ...screen.getByTestId(`step-${step}`).querySelectorAll('mark'),
    ];
    expect(marks('repo').map(mark => mark.textContent)).toEqual([
      'Timeout (1.5',
      'timeout (1.5',
    ]);
    expect(marks('render')).toEqual([]);
    expect(
      within(screen.getByTestId('step-repo')).getByRole('log'),
    ).toHaveTextContent('Timeout (1.5 s) after a timeout (1.5 s)');

    await userEvent.click(screen.getByLabelText('Previous match'));
    expect(screen.getByText('3 of 3 matches')).toBeVisible();
    expect(marks('step-3')[0]).toHaveAttribute('aria-current', 'true');
    expect(scrolled[scrolled.length - 1]).toBe(marks('step-3')[0]);

    await userEvent.type(screen.getByRole('searchbox'), '{Enter}');
    expect(screen.getByText('1 of 3 matches')).toBeVisible();
    await userEvent.type(screen.getByRole('searchbox'), 'x');
    expect(await screen.findByText('No matches')).toBeVisible();
  });

  it('are downloaded whole, as text', async () => {
    const createObjectURL = jest.fn((_: Blob) => 'blob:log');
    Object.assign(URL, { createObjectURL, revokeObjectURL: jest.fn() });
    const click = jest
      .spyOn(HTMLAnchorElement.prototype, 'click')
      .mockReturnValue();
    await open();
    await userEvent.click(
      screen.getByRole('button', { name: 'Download logs' }),
    );
    const [[blob]] = createObjectURL.mock.calls;
    const text = await blob.text();
    expect(click.mock.contexts[0]).toHaveAttribute(
      'download',
      'promotion-one.txt',
    );
    expect(text.match(/\n/g)).toHaveLength(1002);
    expect(text).toMatch(/Z ERROR \[http\] Request timeout \(1\.5 s\)\n$/);
  });
});
