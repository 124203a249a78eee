export { AttentionList } from './AttentionList';
export { FleetAttention } from './FleetAttention';
