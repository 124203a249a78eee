import { describeShellExamples } from './lib/shell';

describeShellExamples('real');
