import { useParams } from 'react-router';
import { PageHeader } from '../shared/PageHeader';

export default function DatabasePage() {
  const { name = '' } = useParams();
  return <PageHeader title={name} />;
}
