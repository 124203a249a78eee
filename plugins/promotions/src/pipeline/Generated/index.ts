export { CustomizeButton } from './CustomizeButton';
export { UnmatchedApplications } from './UnmatchedApplications';
export { useGeneratedDocument } from './useGeneratedDocument';
