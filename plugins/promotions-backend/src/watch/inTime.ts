export { inTime } from '../support/inTime';
