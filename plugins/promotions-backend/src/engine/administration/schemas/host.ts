import { z } from 'zod';

/** A host that an administrator names. */
export const host = z
  .string()
  .regex(
    /^(\*\.)?[a-z0-9]([a-z0-9.-]*[a-z0-9])?(:\d{1,5})?$/i,
    'must be a host such as `example.com`, `example.com:8443` or `*.example.com`',
  );
