import '@testing-library/jest-dom';
import { configure } from '@testing-library/react';

// Whole pages are rendered; on a machine that does much else that takes a while.
// Well above the polls of 3 s that tests wait for, and below those of 10 s,
// which would hide a refresh that is missing.
configure({ asyncUtilTimeout: 9000 });
jest.setTimeout(30_000);
