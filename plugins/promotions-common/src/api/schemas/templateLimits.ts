/** Fits into a request, also as a text of JSON. */
export const MAX_TEMPLATE_BYTES = 128 * 1024;

/** Fits into an integer of the database. */
export const MAX_TEMPLATE_VERSION = 999_999_999;
