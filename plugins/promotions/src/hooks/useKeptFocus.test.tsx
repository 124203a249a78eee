import { createPortal } from 'react-dom';
import { render, screen, waitFor } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { useKeptFocus } from './useKeptFocus';

function Page(props: { done?: boolean; dialog?: boolean }) {
  return (
    <div {...useKeptFocus()}>
      <article>
        {!props.done && <button>Approve</button>}
        <button>Withdraw</button>
      </article>
      {props.dialog &&
        createPortal(
          <div role="dialog">
            <button>Confirm</button>
          </div>,
          document.body,
        )}
    </div>
  );
}

describe('the focus of a page', () => {
  it('stays where a button was, and on no other button', async () => {
    const { rerender } = render(<Page />);
    await userEvent.tab();
    rerender(<Page done />);
    await waitFor(() => expect(screen.getByRole('article')).toHaveFocus());
    await userEvent.tab();
    expect(screen.getByText('Withdraw')).toHaveFocus();
    expect(screen.getByRole('article')).not.toHaveAttribute('tabindex');
  });

  it('comes back when a dialog goes together with its button', async () => {
    const { rerender } = render(<Page dialog />);
    await userEvent.tab();
    await userEvent.click(screen.getByText('Confirm'));
    rerender(<Page done />);
    await waitFor(() => expect(screen.getByRole('article')).toHaveFocus());
  });

  it('is left alone once the person has moved on', async () => {
    const { rerender } = render(<Page />);
    await userEvent.tab();
    await userEvent.click(document.body);
    rerender(<Page done />);
    await screen.findByText('Withdraw');
    expect(document.body).toHaveFocus();
  });
});
