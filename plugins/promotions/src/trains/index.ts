export { NewTrainDialog } from './NewTrainDialog';
export { TrainList } from './TrainList';
export { TrainPage } from './TrainPage';
