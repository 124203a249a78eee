import { screen, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import {
  TemplatePreview,
  TemplateSummary,
} from '@promotions/backstage-plugin-promotions-common';
import { renderOnEntity } from '../../__testUtils__/render';
import { TemplatesPage } from './TemplatesPage';

const service: TemplateSummary = {
  name: 'service',
  versions: [1, 2].map(version => ({
    name: 'service',
    version,
    document: '',
    source: 'database',
    components: 1,
  })),
  rollout: { version: 1, next: { version: 2, share: 1 } },
  rolloutSource: 'database',
  previous: { version: 1, assign: { $not: { 'spec.type': 'library' } } },
  rollingOut: false,
  components: 2,
  pending: 0,
  broken: 0,
  failures: [],
};

const preview: TemplatePreview = {
  counts: { broken: 1, removed: 0, added: 0, changed: 0, unchanged: 1 },
  effects: [
    {
      entityRef: 'component:default/shop',
      outcome: 'broken',
      from: 'service@1',
      differences: [],
      errors: [
        { path: 'spec.stages', line: 7, column: 3, message: 'Required.' },
      ],
    },
  ],
};

async function open(action: string, template = service) {
  const setTemplateRollout = jest.fn(async (_name, rollout) => rollout);
  const fleet = {
    listTemplates: async () => ({ items: [template] }),
    previewTemplateRollout: async () => preview,
    setTemplateRollout,
  };
  renderOnEntity(<TemplatesPage />, {}, { fleet });
  await userEvent.click(await screen.findByRole('button', { name: action }));
  const dialog = within(await screen.findByRole('dialog'));
  const button = (name: string) => dialog.getByRole('button', { name });
  return { dialog, button, setTemplateRollout };
}

describe('TemplatesPage', () => {
  it('rolls out only what was previewed', async () => {
    const { dialog, button, setTemplateRollout } = await open('Roll out');
    const loadPreview = async () => {
      await userEvent.click(button('Preview'));
      await dialog.findByText('stays on service@1');
    };
    await loadPreview();
    await userEvent.type(dialog.getByLabelText('Share (%)'), '0');
    expect(button('Roll out')).toBeDisabled();

    await loadPreview();
    await userEvent.click(button('Roll out'));

    expect(setTemplateRollout).toHaveBeenCalledWith('service', {
      version: 1,
      next: { version: 2, share: 10 },
    });
  });

  it.each(['Roll out', 'Preview version 2 of service'])(
    'preselects a version that is not rolled out: %s',
    async action => {
      const { dialog, button, setTemplateRollout } = await open(action, {
        ...service,
        rollout: { version: 1 },
      });
      expect(screen.getByText('Version 1 rolled out')).toBeInTheDocument();
      expect(screen.getByText('Not rolled out')).toBeInTheDocument();
      if (action === 'Roll out') {
        await userEvent.click(button('Preview'));
      }
      await dialog.findByText('stays on service@1');
      await userEvent.click(button('Roll out'));

      expect(setTemplateRollout).toHaveBeenCalledWith('service', {
        version: 2,
      });
    },
  );

  it('says that the position of an error is in the template', async () => {
    const { dialog, button } = await open('Roll out');
    await userEvent.click(button('Preview'));
    expect(
      await dialog.findByText('spec.stages (line 7, column 3 of the template)'),
    ).toBeInTheDocument();
  });

  it('reverts a rollout without a preview', async () => {
    const { button, setTemplateRollout } = await open('Revert');

    await userEvent.click(button('Revert'));

    expect(setTemplateRollout).toHaveBeenCalledWith(
      'service',
      service.previous,
    );
  });
});
