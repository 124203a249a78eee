import { render, screen, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { UserChoice } from './UserChoice';

const ada = { ref: 'user:default/ada', name: 'Ada Owner', may: 'Promotes.' };
const rita = {
  ref: 'user:default/rita',
  name: 'Rita Release',
  may: 'Approves.',
};

describe('UserChoice', () => {
  it('calls onChoose with the selected user', async () => {
    const onChoose = jest.fn();
    render(<UserChoice users={[ada, rita]} onChoose={onChoose} />);

    const button = screen.getByRole('button', {
      name: 'Sign in as Rita Release',
    });
    expect(button).toHaveAccessibleDescription('Approves.');
    await userEvent.click(button);

    expect(onChoose).toHaveBeenCalledWith('user:default/rita');
  });

  it('puts the suggested user first', () => {
    const users = [ada, { ...rita, suggested: true }];
    render(<UserChoice users={users} onChoose={() => {}} />);

    const group = within(screen.getByRole('group', { name: 'Start here' }));
    expect(group.getByRole('button')).toHaveTextContent('Rita Release');
    expect(screen.getAllByRole('button')[0]).toBe(group.getByRole('button'));
  });

  it('shows a notice when there are no users', () => {
    render(<UserChoice users={[]} onChoose={() => {}} />);

    expect(screen.getByText(/Sign-in is unavailable/)).toBeInTheDocument();
    expect(screen.queryByRole('button')).not.toBeInTheDocument();
  });
});
