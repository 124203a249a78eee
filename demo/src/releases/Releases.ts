import { deployed } from '../components';
import { DemoRelease, release } from './release';

/** Periodically pushes a new version, cycling through the components. */
export class Releases {
  private timer?: NodeJS.Timeout;
  private count = 0;

  constructor(
    private readonly options: {
      gitUrl: string;
      /** Interval in milliseconds; 0 disables releases. */
      every: number;
      onRelease: (released: DemoRelease) => void;
      onError: (error: Error) => void;
    },
  ) {}

  start(): void {
    if (this.options.every > 0) {
      this.timer = setInterval(() => this.next(), this.options.every);
    }
  }

  stop(): void {
    clearInterval(this.timer);
  }

  private next(): void {
    const component = deployed[this.count % deployed.length];
    this.count += 1;
    release(this.options.gitUrl, component).then(
      this.options.onRelease,
      this.options.onError,
    );
  }
}
