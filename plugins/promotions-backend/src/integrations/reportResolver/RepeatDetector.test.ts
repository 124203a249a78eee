import { ComparedTarget, RepeatDetector, SeenReport } from './RepeatDetector';

const AT = '2026-12-01T12:00:00.000Z';
const place = { stage: 'prod', target: 'eu' };

/** The target has reported 1.0.0, and its images have confirmed that. */
const compared = {
  target: place.target,
  versions: {
    current: [{ stage: 'prod', origin: 'app', freight: 'v1', since: AT }],
    freight: [
      {
        id: 'v1',
        origin: 'app',
        artifacts: [
          {
            kind: 'image',
            name: 'shop',
            repository: 'acme/shop',
            tag: '1.0.0',
          },
        ],
      },
    ],
    targets: [
      {
        ...place,
        revision: 'a'.repeat(40),
        phase: 'Succeeded',
        freight: 'v1',
        imageMatch: 'confirmed',
      },
    ],
    desiredStates: [],
    isReleasing: false,
  },
} as unknown as ComparedTarget;

describe('RepeatDetector', () => {
  const detector = new RepeatDetector(
    { files: undefined, signal: new AbortController().signal },
    1_000,
  );
  const isRepeat = (seen: Partial<SeenReport>) =>
    detector.isRepeat(compared, {
      phase: 'Succeeded',
      revisions: ['b'.repeat(40)],
      ...seen,
    });

  it('accepts a later commit whose images are those of the stored version', async () => {
    expect(await isRepeat({ images: ['acme/shop:1.0.0'] })).toBe(true);
    expect(await isRepeat({ images: ['acme/shop:1.1.0'] })).toBe(false);
  });

  it('does not take the confirmation of a later commit for that of the stored version', async () => {
    expect(await isRepeat({ imageMatch: 'confirmed' })).toBe(false);
  });
});
