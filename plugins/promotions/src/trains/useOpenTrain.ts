import { useNavigate } from 'react-router-dom';
import { useTrainHref } from '../navigation/useTrainHref';

/** Returns a function that goes to a train's page from a dialog, whose history entry it replaces. */
export function useOpenTrain(): (trainId: string) => void {
  const navigate = useNavigate();
  const hrefOf = useTrainHref();
  return id => navigate(hrefOf(id) ?? '', { replace: true });
}
