/** The part of the driver that is hooked. */
declare module 'pg' {
  export class Client {
    query(...args: unknown[]): unknown;
  }
}
