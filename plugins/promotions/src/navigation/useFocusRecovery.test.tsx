import { createPortal } from 'react-dom';
import { render, screen, waitFor } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { useFocusRecovery } from './useFocusRecovery';

function Page(props: { done?: boolean; dialog?: boolean; empty?: boolean }) {
  return (
    <div {...useFocusRecovery()}>
      {!props.empty && (
        <article>
          {!props.done && <button>Approve</button>}
          <button>Withdraw</button>
        </article>
      )}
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

describe('useFocusRecovery', () => {
  it('focuses the container of a removed button, not another button', async () => {
    const { rerender } = render(<Page />);
    await userEvent.tab();
    rerender(<Page done />);
    await waitFor(() => expect(screen.getByRole('article')).toHaveFocus());
    await userEvent.tab();
    expect(screen.getByText('Withdraw')).toHaveFocus();
    expect(screen.getByRole('article')).not.toHaveAttribute('tabindex');
  });

  it('restores the focus when a dialog and its opener are both removed', async () => {
    const { rerender } = render(<Page dialog />);
    await userEvent.tab();
    await userEvent.click(screen.getByText('Confirm'));
    rerender(<Page done />);
    await waitFor(() => expect(screen.getByRole('article')).toHaveFocus());
  });

  it('draws no ring around the whole page', async () => {
    const { container, rerender } = render(<Page />);
    await userEvent.tab();
    rerender(<Page empty />);
    await waitFor(() => expect(container.firstChild).toHaveFocus());
    expect(container.firstChild).toHaveStyle({ outline: 'none' });
  });

  it('does nothing after the user has moved the focus', async () => {
    const { rerender } = render(<Page />);
    await userEvent.tab();
    await userEvent.click(document.body);
    rerender(<Page done />);
    await screen.findByText('Withdraw');
    expect(document.body).toHaveFocus();
  });
});
