import { act, screen, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { NotFoundError } from '@backstage/errors';
import { EntityProvider } from '@backstage/plugin-catalog-react';
import {
  BoardStage,
  ImageArtifact,
} from '@promotions/backstage-plugin-promotions-common';
import { GENERATED_REF } from '@promotions/backstage-plugin-promotions-common/internal';
import {
  ago,
  makeBoard,
  makeCondition,
  makeDecision,
  makeFreight,
  makeStage,
  permissions,
  makeServing,
} from '../../__testUtils__/build';
import { podinfo } from '../../__testUtils__/entity';
import { FakePromotionsApi } from '../../__testUtils__/FakePromotionsApi';
import { openPanel } from '../../__testUtils__/openPanel';
import { renderOnEntity } from '../../__testUtils__/render';
import { Stages } from '../../__testUtils__/Stages';
import { OverviewCard } from '../OverviewCard';
import { PromotionsTab } from '../PromotionsTab';

const URL = 'https://argocd.example.com/applications/argocd/shop-ci';
const fleet = {
  getGeneratedDocument: async () => ({
    document: 'kind: Pipeline\n',
    unmatched: [
      {
        instance: 'main',
        namespace: 'argocd',
        name: 'shop-ci',
        url: URL,
        reason: 'It matches no stage.',
      },
    ],
  }),
};

function apiWith(
  stage: Partial<BoardStage> = {},
  image: Partial<ImageArtifact> = { tag: '1.0.0' },
) {
  const dev = makeStage('dev', 'old', {
    external: true,
    suggestion: undefined,
    permissions: permissions('promote', 'reject'),
    ...stage,
  });
  const freight = makeFreight('old', '', {
    createdBy: 'sender:argocd:main/argocd/shop-dev',
    artifacts: [
      { kind: 'image', name: 'shop', repository: 'acme/shop', ...image },
    ],
  });
  const board = makeBoard([dev], [freight]);
  Object.assign(board.pipeline.document, {
    ref: GENERATED_REF,
    url: undefined,
  });
  Object.assign(board.permissions, { createFreight: true, reject: true });
  const api = new FakePromotionsApi(board);
  jest
    .spyOn(api, 'getDecisions')
    .mockResolvedValue({ at: ago(0), items: [makeDecision('dev', 'old')] });
  return api;
}

const findCard = () => screen.findByRole('article', { name: 'dev' });

describe('a generated pipeline', () => {
  it('names its source, and lists the In no stage', async () => {
    renderOnEntity(<Stages />, apiWith(), { fleet });
    const list = await screen.findByRole('region', {
      name: 'In no stage',
    });

    expect(list).toHaveTextContent('It matches no stage.');
    expect(within(list).getByRole('link')).toHaveAttribute('href', URL);
    expect(screen.getByText('From annotations')).toBeVisible();
  });

  it('offers its document with the annotation to add', async () => {
    renderOnEntity(<Stages />, apiWith(), { fleet });
    await userEvent.click(await screen.findByText('Customize'));

    expect(await screen.findByRole('dialog')).toHaveTextContent(
      /kind: Pipeline.*promotions\/pipeline-ref: dir:\./,
    );
  });

  it('requests no warnings, because nobody edits its document', async () => {
    const api = Object.assign(apiWith(), { getDocumentWarnings: jest.fn() });
    renderOnEntity(<Stages />, api);
    await findCard();

    expect(api.getDocumentWarnings).not.toHaveBeenCalled();
  });

  it('shows no error to a user who may not read the document', async () => {
    const getGeneratedDocument = () => Promise.reject(new NotFoundError());
    renderOnEntity(<Stages />, apiWith(), { fleet: { getGeneratedDocument } });
    await findCard();

    expect(screen.queryByText('Customize')).toBeNull();
    expect(screen.queryByRole('alert')).toBeNull();
  });

  it('credits versions to Argo CD, and offers no way to change them', async () => {
    renderOnEntity(<PromotionsTab />, apiWith(), {
      search: '?freight=id-of-old',
    });
    await screen.findByText('Clear selection');

    expect(screen.getByText(/^by Argo CD \(shop-dev\)/)).toBeVisible();
    expect(
      screen.queryAllByRole('button', {
        name: /^(New version|Reject|Retract|Withdraw|Promote)/,
      }),
    ).toEqual([]);
  });

  it('offers no rejection in the panel of a stage', async () => {
    const panel = await openPanel(apiWith(), 'dev', { freight: 'id-of-old' });
    await panel.findByText(/Another tool deploys dev/);
    await act(() => jest.advanceTimersByTimeAsync(100));

    expect(panel.queryByRole('button', { name: /^Reject/ })).toBeNull();
  });

  it('links to Argo CD from the card of an unhealthy stage', async () => {
    const conditions = [makeCondition('dev', 'Healthy', { status: 'False' })];
    const links = [{ title: 'Argo CD', url: URL }];
    renderOnEntity(<Stages />, apiWith({ conditions, links }));

    expect(await screen.findByTestId('incident')).toHaveTextContent('Argo CD');
  });

  it('shows the images and health if the version is ambiguous', async () => {
    const [target] = makeStage('dev', 'old').targets;
    const state = {
      ...target.state!,
      freight: undefined,
      value: 'api:1.2.0, redis:7',
      drift: true,
      diagnosis: { noVersion: 'Set `promotions/image`' },
    };
    const targets = [{ ...target, state }];
    renderOnEntity(
      <Stages />,
      apiWith({
        current: [],
        run: undefined,
        serving: makeServing([], { value: state.value }),
        targets,
        conditions: [makeCondition('dev', 'Healthy')],
      }),
    );

    expect(await findCard()).toHaveTextContent(
      /api:1.2.0, redis:7.*Unknown version. Set promotions\/image.*Healthy/,
    );
  });
});

it.each([
  [{ tag: 'latest' }, true, true],
  [{}, true, true],
  [{ tag: 'latest', digest: `sha256:${'a'.repeat(64)}` }, true, false],
  [{ tag: '1.0.0' }, true, false],
  [{ tag: 'latest' }, false, false],
])(
  'says for %j, external: %s, that builds look alike: %s',
  async (image, external, expected) => {
    renderOnEntity(
      <Stages />,
      apiWith(external ? {} : { external: undefined }, image),
    );
    const { textContent } = await findCard();

    expect(textContent?.includes('Cannot tell builds')).toBe(expected);
  },
);

describe('a component with Argo CD annotations and no pipeline', () => {
  const annotations = { 'argocd/app-selector': 'app=podinfo' };
  const entity = { ...podinfo, metadata: { ...podinfo.metadata, annotations } };

  it.each([
    ['is pending', () => new Promise<never>(() => {})],
    ['fails', () => Promise.reject(new Error('Unavailable'))],
    ['is empty', async () => ({ items: [] })],
  ])('has no overview card if the list %s', async (_, list) => {
    const api = new FakePromotionsApi();
    const spy = jest.spyOn(api, 'listPipelines').mockImplementation(list);
    renderOnEntity(
      <EntityProvider entity={entity}>
        <div data-testid="slot">
          <OverviewCard />
        </div>
      </EntityProvider>,
      api,
    );
    await act(() => jest.advanceTimersByTimeAsync(1_000));

    expect(spy).toHaveBeenCalled();
    expect(screen.getByTestId('slot')).toBeEmptyDOMElement();
  });

  it('has a tab that explains how to add one', async () => {
    renderOnEntity(
      <EntityProvider entity={entity}>
        <PromotionsTab />
      </EntityProvider>,
      new FakePromotionsApi(),
    );

    expect(await screen.findByText('Add a pipeline')).toBeVisible();
  });
});
