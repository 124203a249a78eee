import { z } from 'zod';

/** A hostname, with an optional wildcard and port. */
export const host = z
  .string()
  .regex(
    /^(\*\.)?[a-z0-9]([a-z0-9.-]*[a-z0-9])?(:\d{1,5})?$/i,
    'must be a host such as `example.com`, `example.com:8443` or `*.example.com`',
  );
