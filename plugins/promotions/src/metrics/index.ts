export { MetricsPage } from './MetricsPage';
export { Choice } from './Choice';
export { DayFields, RangeChoice } from './RangeFields';
