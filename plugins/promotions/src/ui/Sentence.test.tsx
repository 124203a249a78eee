import { screen } from '@testing-library/react';
import { instantName } from '@promotions/backstage-plugin-promotions-common/internal';
import { renderOnEntity } from '../__testUtils__/render';
import { shortTime } from '../model/time';
import { Sentence } from './Sentence';

const AT = '2027-01-04T09:00:00.000Z';

it('shows the times of a message like every other time', async () => {
  const invalid = '2027-13-45 09:00 UTC';
  const text = `Frozen until ${instantName(AT)}: \`db\` moves ${invalid}.`;
  renderOnEntity(
    <p>
      <Sentence text={text} />
    </p>,
    {},
  );

  const { parentElement } = await screen.findByText('db');
  expect(parentElement?.textContent).toBe(
    `Frozen until ${shortTime(AT, 'en')}: db moves ${invalid}.`,
  );
});
