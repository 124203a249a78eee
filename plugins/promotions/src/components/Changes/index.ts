export { ChangeRequestLink } from './ChangeRequestLink';
export { ChangesTable } from './ChangesTable';
export { Commits, CommitsFold } from './Commits';
export { FilesFold } from './FilesFold';
