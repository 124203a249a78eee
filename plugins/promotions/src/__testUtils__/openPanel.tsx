import { screen, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { Stages } from './Stages';
import { FakePromotionsApi } from './FakePromotionsApi';
import { renderOnEntity } from './render';
import { StagePanelView } from '../pipeline/StagePanel/views';

/** Opens the panel of a stage at the given tab or section. Defaults to *Requirements*. */
export async function openPanel(
  api: FakePromotionsApi,
  stage: string,
  options: { view?: string; section?: StagePanelView; freight?: string } = {},
  page = <Stages />,
) {
  const { view, section = 'why', freight } = options;
  const search = new URLSearchParams({
    stage,
    view: section,
    ...(freight && { freight }),
  });
  renderOnEntity(page, api, { search: `?${search}`, me: api.me });
  const panel = within(
    await screen.findByRole('dialog', { name: `Stage ${stage}` }),
  );
  if (view) {
    await userEvent.click(panel.getByRole('tab', { name: view }));
  }
  return panel;
}

/** Opens the request view of a version, by default 6.6.0 in prod. */
export async function openRequest(
  api: FakePromotionsApi,
  search = '?stage=prod&request=id-of-calm-fox',
  page = <Stages />,
) {
  renderOnEntity(page, api, { search, me: api.me });
  return findRequest();
}

/** Returns the request view, including the footer of its dialog. */
export async function findRequest() {
  const view = await screen.findByRole('article', { name: 'Request' });
  return within(view.closest<HTMLElement>('[role=dialog]') ?? view);
}
