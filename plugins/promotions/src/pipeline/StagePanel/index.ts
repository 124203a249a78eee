export { StagePanel, type StagePanelView } from './StagePanel';
