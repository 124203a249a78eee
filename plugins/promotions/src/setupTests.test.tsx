import { render, screen } from '@testing-library/react';

describe('a query that fails', () => {
  const QUERY_AND_PAGE = /Unable to find.*absent.*present/s;

  it('prints the page', () => {
    render(<p>present</p>);
    expect(() => screen.getByText('absent')).toThrow(QUERY_AND_PAGE);
  });

  it('prints the page after a wait', async () => {
    render(<p>present</p>);
    const error = await screen
      .findByText('absent', {}, { timeout: 100 })
      .catch(cause => cause);
    expect(error.stack).toMatch(QUERY_AND_PAGE);
  });
});
