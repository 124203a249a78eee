// A control plane starts slowly on a busy machine.
jest.setTimeout(180_000);
