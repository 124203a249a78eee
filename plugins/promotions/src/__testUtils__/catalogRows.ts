import { screen } from '@testing-library/react';

/**
 * The names that the table of the catalog shows now. It makes its rows anew
 * whenever it loads, so ask inside `waitFor` and keep no element of it.
 */
export function catalogRows(): Array<string | null> {
  const links = screen
    .getAllByRole('link')
    .filter(link => link.matches('td:first-child a'));
  links.forEach(link => expect(link).toBeVisible());
  return links.map(link => link.textContent).sort();
}
