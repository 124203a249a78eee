import { screen } from '@testing-library/react';

/**
 * Returns the names in the catalog table. The table recreates its rows on every
 * load, so call this inside `waitFor` and do not retain elements.
 */
export function catalogRows(): Array<string | null> {
  const links = screen
    .getAllByRole('link')
    .filter(link => link.matches('td:first-child a'));
  links.forEach(link => expect(link).toBeVisible());
  return links.map(link => link.textContent).sort();
}
