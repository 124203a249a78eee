import { screen, waitFor } from '@testing-library/react';
import userEvent from '@testing-library/user-event';

/** Clicks the submit button of a form, once its preview has loaded. */
export async function submit(label: string) {
  const button = (await screen.findByText(label)).closest('button')!;
  await waitFor(() => expect(button).toBeEnabled());
  await userEvent.click(button);
}
